import QuorumCore
import Testing

@testable import LabelStore

@Suite("Rows are decoded in column order")
struct RowTests {
    /// The first of two equal rows, so that reading too far would find values rather than crash.
    private func row(_ values: SQLValue...) -> Row { Row.rows(of: values + values, width: values.count)[0] }

    @Test func recordsAndColumnsCanBeMixed() throws {
        let (id, pair, state) = try row(.integer(7), .text("a"), .text("b"), .text("open"))
            .decode(TaskID.self, TextPair.self, TaskState.self)
        #expect(id == TaskID(7))
        #expect(pair == TextPair(a: "a", b: "b"))
        #expect(state == .open)
    }

    @Test func aMissingRecordSkipsAllItsColumns() throws {
        let (pair, count) = try row(.null, .null, .integer(3)).decode(TextPair?.self, Int.self)
        #expect(pair == nil)
        #expect(count == 3)
    }

    @Test func theNumberOfColumnsMustMatch() {
        #expect(throws: StoreError.self) { try row(.integer(1), .integer(2)).decode(Int.self) }
        #expect(throws: StoreError.self) { try row(.integer(1)).decode(Int.self, Int.self) }
        #expect(throws: StoreError.self) { try row(.null).decode(TextPair?.self) }
    }

    @Test(arguments: [SQLValue.null, .integer(1), .text("unknown")])
    func aValueOfTheWrongTypeIsAnError(value: SQLValue) {
        #expect(throws: StoreError.self) { try row(value).decode(TaskState.self) }
    }

    @Test func onlyTopLevelCommasSeparateColumns() {
        let columns: ColumnList = "a, COALESCE(b, MAX(c, d)), 'it''s, (', \(TextPair.columns)"
        #expect(columns.count == 5)
    }
}
