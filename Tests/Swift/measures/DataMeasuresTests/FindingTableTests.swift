import Testing

@testable import DataMeasures

@Suite struct FindingTableTests {
    private typealias Row = (count: Int, score: Double?)
    private let rows: [Row] = [(1200, 0.12345), (0, nil)]

    @Test func keysSelectTheJSONAndHeadingsSelectTheTable() {
        let table: FindingTable<Row> = [
            .number("score", heading: "Score", decimals: 2) { $0.score },
            .count("count") { $0.count },
            .proportion(heading: "Share") { ($0.count, of: 2400) },
        ]
        let json: ReportValue = [["score": .number(0.12345), "count": 1200], ["score": .null, "count": 0]]
        let figure = Figure.table(
            title: "T", columns: ["Score", "Share"], rows: [["0.12", "50.0 %"], ["–", "0.0 %"]])
        #expect(table.values(rows) == json)
        #expect(table.figure("T", rows) == figure)
        #expect(table.figure("T", []) == .table(title: "T", columns: ["Score", "Share"], rows: []))
    }

    @Test func omittedKeysKeepTheirTableCells() {
        let score: FindingTable<Double> = [.number("a", heading: "A") { $0 }, .pValue("b", heading: "B") { $0 }]
        let table: FindingTable<Row> = [
            .group(score) { $0.score }, .number("c", heading: "C") { $0.score }.omittingNull(),
        ]
        #expect(table.members(rows[0]).map(\.name) == ["a", "b", "c"])
        #expect(table.members(rows[1]).isEmpty)
        #expect(table.cells(rows[1]) == ["–", "–", "–"])
    }

    @Test func theGateFindsTheCountBehindAProportion() {
        let table: FindingTable<Row> = [
            .count("rows") { $0.count }, .proportion("rows_interval") { ($0.count, of: 2400) },
        ]
        #expect(FindingCounts(table.value(rows[0])).counts["rows"]?.size.value == 1200)
    }
}
