import DataMeasures
import DatasetReader
import TableIO
import Testing

/// Imports only `DataMeasures`, as a client does.
struct InMemoryDatasetTests {
    private let table = Table(columns: [
        Column(name: "text", strings: ["a fine film", nil, "a dull film"]),
        Column(name: "label", integers: [1, 0, nil]),
        Column(name: "split", strings: ["train", "train", "test"]),
    ])

    @Test func nilIsANull() {
        #expect(table.columns.map(\.validity) == [[true, false, true], [true, true, false], []])
    }

    @Test func splitsAndRolesAreDetected() throws {
        let dataset = try Dataset(tables: [("data", table)])
        #expect(dataset.splits.map(\.name) == ["train", "test"])
        #expect(dataset.roles.label?.column == "label")
    }

    @Test func badInputIsAnError() {
        #expect(throws: DatasetError.self) { try Dataset(tables: [("data", table)], roles: ColumnRoles(label: "y")) }
        #expect(throws: DatasetError.self) { try Dataset(tables: [("train", table), ("train", table)]) }
        #expect(throws: DatasetError.self) { try Dataset(tables: [("train", Table(columns: []))]) }
        #expect(throws: DatasetError.self) { try Dataset(tables: []) }
    }

    @Test func reportValuesAreReadByType() {
        let values: ReportValue = ["rows": 3, "share": .number(0.5), "splits": ["train"]]
        #expect(values["rows"]?.intValue == 3)
        #expect(values["rows"]?.doubleValue == 3)
        #expect(values["share"]?.intValue == nil)
        #expect(values["splits"]?.arrayValue?.first?.stringValue == "train")
    }
}
