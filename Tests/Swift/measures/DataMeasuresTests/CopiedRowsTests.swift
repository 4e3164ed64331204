import DatasetReader
import QuorumCore
import TableIO
import TestSupport
import Testing

@testable import DataMeasures

/// Copies fail even in tables whose rows have many near misses.
@Suite struct CopiedRowsTests {
    enum Shape: CaseIterable {
        /// Each row fills one of two columns with a large amount.
        case exclusiveAmounts
        /// The same with amounts that sometimes coincide.
        case exclusiveSmallAmounts
        /// Mostly zeros, so that a few rows are very common and most of the others are unique.
        case sparseCounts
        case measurements
        case oneMeasurement
        case shortTexts
        case pictures
        case recordings

        fileprivate func row(_ random: inout SplitMix64) -> [String] {
            func pick(_ count: Int) -> Int { Int.random(in: 0..<count, using: &random) }
            switch self {
            case .exclusiveAmounts, .exclusiveSmallAmounts:
                let amount = "\(1 + pick(self == .exclusiveAmounts ? 10_000_000 : 500))"
                return ["branch \(pick(3))"] + (pick(2) == 0 ? [amount, "0"] : ["0", amount])
            case .sparseCounts: return (0..<10).map { _ in pick(4) == 0 ? "\(1 + pick(9))" : "0" }
            case .measurements: return (0..<3).map { _ in "\(Double(pick(100_000)) / 1000)" }
            case .oneMeasurement: return ["\(Double(pick(10_000_000)) / 1000)"]
            case .shortTexts: return ["item \(pick(1_000_000))"]
            case .pictures: return ["\(pick(1_000_000)).png"]
            case .recordings: return ["\(pick(1_000_000)).wav"]
            }
        }
    }

    private func rows(_ count: Int, of shape: Shape, _ random: inout SplitMix64) -> [[String]] {
        (0..<count).map { _ in shape.row(&random) }
    }

    private func overlap(train: some Collection<[String]>, test: some Collection<[String]>, isText: Bool = false)
        -> Verdict?
    {
        func table(_ rows: some Collection<[String]>) -> Table {
            Table(
                columns: rows.first!.indices.map { column in
                    Column(name: "c\(column)", storage: .utf8(UTF8Column(rows.map { $0[column] })))
                })
        }
        var roles = ColumnRoles(text: isText ? ColumnRoles.Role("c0", .byName) : nil)
        if train.first!.last!.hasPrefix("class") { roles.label = ColumnRoles.Role("c\(train.first!.count - 1)") }
        return Measures.run(
            Rows.input(["train": table(train), "test": table(test)], roles: roles),
            settings: MeasureSettings(checks: ["leakage.exact_overlap"], threads: 2)
        )[check: "leakage.exact_overlap"]?.verdict
    }

    private func overlap(splitting rows: [[String]], _ shape: Shape?, _ random: inout SplitMix64) -> Verdict? {
        let shuffled = rows.shuffled(using: &random)
        return overlap(
            train: shuffled.dropFirst(rows.count / 4), test: shuffled.prefix(rows.count / 4),
            isText: shape == .shortTexts)
    }

    @Test(arguments: Shape.allCases, [0.5, 1])
    func testRowsCopiedFromTrainFail(shape: Shape, share: Double) {
        var random = SplitMix64(seed: 1)
        let train = rows(800, of: shape, &random)
        let copies = Int(200 * share)
        let test = train.prefix(copies) + rows(200 - copies, of: shape, &random)
        #expect(overlap(train: train, test: test, isText: shape == .shortTexts) == .fail)
    }

    @Test(arguments: Shape.allCases, [2, 3, 12])
    func multipliedDataFails(shape: Shape, times: Int) {
        var random = SplitMix64(seed: 2)
        let copies = Array(repeatElement(rows(300, of: shape, &random), count: times).joined())
        #expect(overlap(splitting: copies, shape, &random) == .fail)
    }

    @Test(.slow, arguments: Shape.allCases, [1, 20])
    func dataDrawnWithReplacementFails(shape: Shape, factor: Int) {
        var random = SplitMix64(seed: 3)
        let originals = rows(200, of: shape, &random)
        let drawn = (0..<200 * factor).map { _ in originals.randomElement(using: &random)! }
        #expect(overlap(splitting: drawn, shape, &random) == .fail)
    }

    @Test(arguments: [Shape.exclusiveAmounts, .exclusiveSmallAmounts, .sparseCounts], 0..<3 as Range<UInt64>)
    func independentRowsPass(shape: Shape, seed: UInt64) {
        var random = SplitMix64(seed: seed)
        #expect(overlap(splitting: rows(1000, of: shape, &random), shape, &random) == .pass)
    }

    /// Chance alone puts three quarters of the test rows in train.
    @Test func copiesAmongFewPossibleRowsFail() {
        var random = SplitMix64(seed: 4)
        let all = (0..<1100).map { _ in [100, 2, 3].map { "\(Int.random(in: 0..<$0, using: &random))" } }
        #expect(overlap(train: all.prefix(800), test: all.suffix(300)) == .pass)
        #expect(overlap(train: all.prefix(800), test: all.prefix(300)) == .fail)
        #expect(overlap(splitting: Array(all.prefix(500) + all.prefix(500)), nil, &random) == .fail)
    }

    /// A quarter of the test rows are in train by chance, which hides the copies unless each class is examined.
    @Test(arguments: [0, 3, 10])
    func anOversampledClassFails(copies: Int) {
        var random = SplitMix64(seed: 6)
        let all = (0..<1500).map { row in
            (0..<6).map { _ in "\(Int.random(in: 0..<4, using: &random))" } + [row < 30 ? "class a" : "class b"]
        }
        let oversampled = all + repeatElement(all.prefix(30), count: copies).joined()
        #expect(overlap(splitting: oversampled, nil, &random) == (copies == 0 ? .pass : .fail))
    }

    @Test(arguments: [[8], [20], [4, 4, 4], [6, 6, 6]])
    func oneHotCategoriesPass(levels: [Int]) {
        var random = SplitMix64(seed: 5)
        let all = (0..<1000).map { _ in
            levels.flatMap { count in
                let level = Int.random(in: 0..<count, using: &random)
                return (0..<count).map { $0 == level ? "1" : "0" }
            }
        }
        #expect(overlap(splitting: all, nil, &random) == .pass)
    }
}
