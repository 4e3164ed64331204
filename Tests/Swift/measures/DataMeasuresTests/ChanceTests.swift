import DatasetReader
import Glibc
import QuorumCore
import TableIO
import TestSupport
import Testing

@testable import DataMeasures

/// Rows that match by chance pass, while real copies fail.
@Suite struct ChanceTests {
    private static let checks: Set<String> = ["leakage.exact_overlap", "duplicates.exact", "labels.conflicts"]

    private func report(_ columns: [String: [String]], test: Int, roles: ColumnRoles = ColumnRoles()) -> Report {
        func table(_ rows: (ArraySlice<String>) -> ArraySlice<String>) -> Table {
            Table(
                columns: columns.sorted { $0.key < $1.key }.map {
                    Column(name: $0.key, storage: .utf8(UTF8Column(rows($0.value[...]))))
                })
        }
        return Measures.run(
            Rows.input(["train": table { $0.dropLast(test) }, "test": table { $0.suffix(test) }], roles: roles),
            settings: MeasureSettings(checks: Self.checks, threads: 2))
    }

    private func failures(_ report: Report) -> [String] {
        report.checks.filter { $0.verdict == .fail }.map { "\($0.id): \($0.summary)" }
    }

    /// The columns are age, sex and size, with varying numbers of distinct ages.
    @Test(.slow, arguments: [(60, 80), (60, 400), (200, 300), (200, 2000), (10, 200)])
    func independentColumnsPass(ages: Int, rows: Int) {
        var failed: [String] = []
        for seed in 0..<20 as Range<UInt64> {
            var generator = SplitMix64(seed: seed)
            func pick(_ count: Int) -> [String] {
                (0..<rows).map { _ in "\(Int.random(in: 0..<count, using: &generator))" }
            }
            failed += failures(report(["age": pick(ages), "sex": pick(2), "size": pick(3)], test: rows / 4))
        }
        #expect(failed.isEmpty)
    }

    /// Weight depends on height and postcode on town, so far more rows match than with independent columns.
    @Test func dependentColumnsPass() throws {
        var generator = SplitMix64(seed: 3)
        var columns: [String: [String]] = [:]
        for _ in 0..<1200 {
            let sum = (0..<12).reduce(0) { sum, _ in sum + Double.random(in: -0.5..<0.5, using: &generator) }
            let weight = 70 + 8 * sum + Double.random(in: -3..<3, using: &generator)
            let town = Int.random(in: 0..<6, using: &generator)
            columns["height", default: []].append("\(Int(172 + 9 * sum))")
            columns["weight", default: []].append("\(Int(weight))")
            columns["town", default: []].append("town \(town)")
            columns["postcode", default: []].append("\(10_000 + 37 * town)")
        }
        let report = report(columns, test: 300)
        #expect(failures(report).isEmpty)
        let pair = try #require(
            report.entry("leakage.exact_overlap", "pairs", where: ["from": "test", "variant": "raw"]))
        guard case .integer(let rows) = pair["rows"], case .number(let chance) = pair["by_chance"] else {
            Issue.record("no number of rows by chance")
            return
        }
        #expect(rows > 50 && chance > Double(rows) / 1.5 && chance < Double(rows) * 1.5)
    }

    /// Iris-like data: four measurements with one decimal that depend on the species. 10 % of the test rows are copies.
    @Test(arguments: [false, true])
    func copiesOfMeasurementsFail(areCopied: Bool) {
        var found = 0
        for seed in 0..<10 as Range<UInt64> {
            var generator = SplitMix64(seed: seed)
            var rows = (0..<200).map { _ in
                let species = Int.random(in: 0..<3, using: &generator)
                let sizes = (0..<4).map { column in
                    let noise = (0..<6).reduce(0) { sum, _ in sum + Double.random(in: -0.5..<0.5, using: &generator) }
                    return "\(((Double(species + column + 2) + 0.5 * noise) * 10).rounded() / 10)"
                }
                return sizes + ["species \(species)"]
            }
            if areCopied { for copy in 0..<5 { rows[199 - copy] = rows[7 * copy] } }
            let columns = Dictionary(
                uniqueKeysWithValues: rows[0].indices.map { column in ("c\(column)", rows.map { $0[column] }) })
            if report(columns, test: 50)[check: "leakage.exact_overlap"]?.verdict == .fail { found += 1 }
        }
        #expect(areCopied ? found >= 9 : found == 0)
    }

    /// Relabeled copies differ in one column, but must not raise the estimate of chance matches.
    @Test func relabeledCopiesFail() {
        var generator = SplitMix64(seed: 8)
        func unit() -> Double { Double.random(in: 0..<1, using: &generator) }
        var (x, y) = ((0..<400).map { _ in "\(unit())" }, (0..<400).map { _ in "\(unit())" })
        for copy in 0..<40 { (x[399 - copy], y[399 - copy]) = (x[copy], y[copy]) }
        let labels = (0..<400).map { _ in unit() < 0.5 ? "a" : "b" }
        let report = report(
            ["x": x, "y": y, "label": labels], test: 100, roles: ColumnRoles(label: ColumnRoles.Role("label")))
        #expect(report[check: "leakage.exact_overlap"]?.verdict == .fail)
        #expect(report[check: "labels.conflicts"]?.verdict != .pass)
    }

    /// Large tables are sampled by row if matches are common, and by value if they are rare.
    @Test(.slow, arguments: [[50, 20, 10], [3000, 1000, 400]])
    func samplingEstimatesTheNumberOfPairs(values: [Int]) {
        var generator = SplitMix64(seed: 21)
        let rows = 300_000
        let columns = values.map { count in
            let hashes = (0..<count).map { _ in generator.next() }
            return (0..<rows).map { _ in hashes.randomElement(using: &generator)! }
        }
        let expected = Double(rows) * Double(rows - 1) / 2 / Double(values.reduce(1, *))
        let found = ChancePairs.expected(columns, threads: 2)
        #expect(found > 0.7 * expected && found < 1.4 * expected)
    }

    /// Sampling must not mistake copies for chance matches.
    @Test(.slow) func copiesInALargeTableAreNotByChance() {
        var generator = SplitMix64(seed: 22)
        let rows = 200_000
        let columns = (0..<8).map { _ in
            let hashes = (0..<50).map { _ in generator.next() }
            var column = (0..<rows).map { _ in hashes.randomElement(using: &generator)! }
            for copy in 0..<500 { column[rows - 1 - copy] = column[copy] }
            return column
        }
        #expect(ChancePairs.expected(columns, threads: 2) < 50)
    }
}
