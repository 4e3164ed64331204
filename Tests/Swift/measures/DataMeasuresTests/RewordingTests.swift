import QuorumCore
import TableIO
import Testing

@testable import DataMeasures

/// Verdicts and the order of problems follow from findings, and never from their words.
@Suite struct RewordingTests {
    /// A dataset with copies in two pairs of splits, duplicates, an unseen label, a shifted column and odd cells.
    private static let report: Report = {
        func table(_ rows: [Int], shift: Int = 0, label: String = "refund") -> Table {
            Rows.table([
                "text": rows.map { "order \($0 * 7919 % 1009) of item \($0) came to shop \($0 * 31 % 97) too late" },
                "price": rows.map { $0 % 50 == 7 ? "-999" : String(100 + $0 * 37 % 41 + ($0 < 400 ? 0 : shift)) },
                "origin": rows.map { $0 % 40 == 3 ? "KÃ¶ln" : "Bonn" },
                "label": rows.map { $0 % 3 == 0 ? ($0 < 400 ? "refund" : label) : "delivery" },
            ])
        }
        let input = Rows.input(
            [
                "train": table(Array(0..<400) + Array(0..<9)), "validation": table(Array(400..<500) + Array(20..<23)),
                "test": table(Array(500..<700) + Array(30..<50), shift: 15, label: "return"),
            ], roles: ColumnRoles(label: .init("label")))
        return Measures.run(input)
    }()

    private func reworded(_ report: Report, as words: String) -> Report {
        var reworded = report
        for index in report.checks.indices {
            reworded.checks[index].summary = words
            reworded.checks[index].advice = report.checks[index].advice.map { _ in words }
            reworded.checks[index].findings = report.checks[index].findings.enumerated().map { number, finding in
                var finding = finding
                (finding.statement, finding.advice, finding.detail) = (
                    Message(verbatim: "\(words) \(number)"), nil, nil
                )
                return finding
            }
        }
        return reworded
    }

    private func outcome(of report: Report, gate list: String) throws -> [String] {
        var report = report
        report.apply(try Gate(parsing: list))
        return [report.verdict.rawValue] + report.gateFailures!.map(\.id)
            + report.checks.map { "\($0.id) \($0.countedVerdict) \($0.missingInput?.rawValue ?? "")" }
            + report.problems.map { "\($0.id) \($0.severity) \($0.checks) \($0.splits) \($0.extent?.rows ?? 0)" }
    }

    @Test(arguments: ["fail", "warn", "drift.splits"], ["x", "3 of 20 rows; there is only one split"])
    func rewordingEveryMessageChangesNoVerdictAndNoOrder(gate: String, words: String) throws {
        #expect(Self.report.problems.defects.count >= 4 && !Self.report.problems.observations.isEmpty)
        #expect(try outcome(of: reworded(Self.report, as: words), gate: gate) == outcome(of: Self.report, gate: gate))
    }
}
