import DataMeasures
import DatasetReader
import Glibc
import QuorumCore
import TableIO
import Testing

/// Random splits of clean data, where any failure is a false alarm.
@Suite struct RandomSplitTests {
    enum Kind: CaseIterable {
        case mixedTypes, correlatedColumns, rareClasses, prompts
    }

    @Test(arguments: Kind.allCases)
    func nothingFails(kind: Kind) {
        var generator = SplitMix64(seed: 17)
        let rows = (0..<300).map { _ in row(kind, &generator) }
        for testRows in [30, 60, 150] {
            let order = rows.indices.shuffled(using: &generator)
            func table(_ indices: ArraySlice<Int>) -> Table {
                Table(
                    columns: rows[0].indices.map { column in
                        let cells = indices.map { rows[$0][column].cell }
                        return Column(
                            name: rows[0][column].name, storage: .utf8(UTF8Column(cells.map { $0 ?? "" })),
                            validity: cells.map { $0 != nil })
                    })
            }
            let roles = ColumnRoles(
                label: ColumnRoles.Role("label"), text: kind == .prompts ? ColumnRoles.Role("text") : nil)
            let report = Measures.run(
                Rows.input(["train": table(order[testRows...]), "test": table(order[..<testRows])], roles: roles),
                settings: MeasureSettings(threads: 2))
            for check in report.checks where check.verdict == .fail {
                Issue.record("\(kind), \(testRows) test rows: \(check.id) fails: \(check.summary)")
            }
        }
    }

    private func row(_ kind: Kind, _ generator: inout SplitMix64) -> [(name: String, cell: String?)] {
        func unit() -> Double { Double.random(in: 0..<1, using: &generator) }
        func normal() -> Double { (-2 * log(1 - unit())).squareRoot() * cos(2 * .pi * unit()) }
        func pick(_ values: [String]) -> String {
            values[min(Int(unit() * unit() * Double(values.count)), values.count)]
        }
        switch kind {
        case .mixedTypes:
            return [
                ("age", "\(18 + Int(unit() * 60))"), ("income", "\(exp(10 + normal()))"),
                ("visits", unit() < 0.1 ? nil : "\(Int(-2 * log(1 - unit())))"), ("town", "town \(Int(unit() * 30))"),
                ("code", "\(1000 + Int(unit() * 40) * 7)"), ("label", unit() < 0.3 ? "yes" : "no"),
            ]
        case .correlatedColumns:
            let (size, label) = (normal(), Int(unit() * 3))
            return [
                ("length", "\(size + 4 * Double(label))"), ("width", "\(2 * size + 0.1 * normal())"),
                ("height", "\(normal())"), ("label", ["small", "medium", "large"][label]),
            ]
        case .rareClasses:
            return [
                ("x", "\(normal())"), ("y", "\(unit())"), ("label", pick((0..<25).map { "class \($0)" })),
            ]
        case .prompts:
            let words = (0..<Int(8 + unit() * 12)).map { _ in "w\(Int(2000 * unit() * unit()))" }
            let prompt =
                "You are a careful assistant. Answer the question in one short sentence, or say that you do not "
                + "know the answer. Question:"
            return [("text", ([prompt] + words).joined(separator: " ")), ("label", unit() < 0.5 ? "good" : "bad")]
        }
    }
}
