import Testing

@testable import TableIO

@Suite("Fields inside JSON cells")
struct JSONFieldTests {
    private let scratch = Scratch()

    @Test(
        "A field is found under its path",
        arguments: [
            ("lang", ["en", "de", nil]), ("author.name", ["Ann", nil, nil]), ("a.b.c", ["x", nil, nil]),
            ("tags", [#"["q","r"]"#, nil, nil]), ("score", ["1", "2", nil]),
        ] as [(String, [String?])])
    func path(path: String, cells: [String?]) throws {
        let first =
            #"{"author": {"name": "Ann"}, "a": {"b.c": "x"}, "lang": "en", "tags": ["q", "r"], "score": 1}"#
        let table = try scratch.read(
            "x.jsonl", "{\"meta\": \(first)}\n{\"meta\": {\"score\": 2, \"author\": null, \"lang\": \"de\"}}\n{}\n")
        let column = try #require(table["meta"]?.jsonField(path, named: "field"))
        #expect((0..<3).map(column.text) == cells)
        #expect(column.name == "field")
    }

    @Test("Numbers stay numbers")
    func numbers() throws {
        let table = try scratch.read("x.jsonl", "{\"m\": {\"n\": 1}}\n{\"m\": {\"n\": 2.5}}\n")
        guard case .float64([1, 2.5]) = table["m"]?.jsonField("n", named: "m.n")?.storage else {
            Issue.record("m.n is no column of numbers")
            return
        }
    }

    @Test("Malformed cells are null, and an unknown field yields no column")
    func damaged() {
        let cells = [
            #"{"a": "ok"}"#, #"{"a": "o\x"}"#, #"{"a": 1"#, #"{"a" 1}"#, "{}", "", "text", "{", "}", #"{"a":"#,
        ]
        let column = Column(name: "m", storage: .utf8(UTF8Column(cells)))
        #expect(
            column.jsonField("a", named: "m.a").map { column in (0..<cells.count).map(column.text) }
                == ["ok"] + Array(repeating: nil, count: cells.count - 1))
        #expect(column.jsonField("b", named: "m.b") == nil)
    }
}
