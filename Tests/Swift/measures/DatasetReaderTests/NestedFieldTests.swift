import DatasetReader
import TableIO
import Testing

@Suite("Fields inside columns of JSON")
struct NestedFieldTests {
    private let folder = Folder()
    private let rows = """
        {"text": "a", "meta": {"kind": "x"}}
        {"text": "b", "meta": {"kind": "X "}}

        """

    @Test("A name with dots means a field")
    func label() throws {
        let data = try folder.load(rows, name: "a.jsonl", roles: ColumnRoles(label: ColumnRoles.Role("meta.kind")))
        #expect(data.roles.label?.column == "meta.kind")
        // Spellings are merged, as for any label column.
        #expect(Set(data.cells("meta.kind")).count == 1)
        #expect(data.splits[0].table.columns.map(\.name) == ["text", "meta"])
    }

    @Test("A field that no row has is an unknown column")
    func unknown() {
        let error = #expect(throws: DatasetError.self) {
            try folder.load(rows, name: "a.jsonl", roles: ColumnRoles(label: ColumnRoles.Role("meta.sort")))
        }
        #expect(error?.code == "unknown_column")
    }
}
