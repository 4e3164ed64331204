internal import CoreAlgorithms
internal import Statistics

/// One measure of association between two columns.
struct Association: Sendable {
    let a: String
    let b: String
    let kind: String
    let value: Double
    let p: Double?
    /// The p-value adjusted for multiple testing, or `nil` if the measure has no test.
    var adjustedP: Double?

    /// Returns the measures with `adjustedP` filled in (Benjamini–Hochberg).
    static func adjusted(_ measures: [Association]) -> [Association] {
        var measures = measures
        let tested = measures.indices.filter { measures[$0].p != nil }
        for (index, p) in zip(tested, BenjaminiHochberg.adjusted(tested.map { measures[$0].p! })) {
            measures[index].adjustedP = p
        }
        return measures
    }

    /// Computes every measure that applies to the two columns' types.
    static func all(_ a: PairedColumn, _ b: PairedColumn, known: CompleteCorrelations) -> [Association] {
        var found: [Association] = []
        func add(_ kind: String, _ value: Double?, _ p: Double?) {
            if let value { found.append(Association(a: a.name, b: b.name, kind: kind, value: value, p: p)) }
        }
        let completeRows =
            a.hasMissing || b.hasMissing ? a.codes.indices.filter { a.codes[$0] >= 0 && b.codes[$0] >= 0 } : nil
        func kept<Cell: BitwiseCopyable>(_ cells: [Cell]) -> [Cell] {
            completeRows.map { rows in .tabulating(rows.count) { cells[rows[$0]] } } ?? cells
        }
        let table = Self.contingencyTable(kept(a.codes), kept(b.codes), a.codeCount, b.codeCount)
        switch (a.kind, b.kind) {
        case (.numbers(let x, let xOrder), .numbers(let y, let yOrder)):
            func ranks(_ values: [Double], _ order: [Int32], beside other: PairedColumn) -> [Double] {
                kept(Ranks(values, order: order.filter { other.codes[Int($0)] >= 0 }).ranks)
            }
            let (pearson, spearman) =
                known[a, b] ?? (
                    Correlation.pearson(kept(x), kept(y))?.r,
                    Correlation.pearson(ranks(x, xOrder, beside: b), ranks(y, yOrder, beside: a))?.r
                )
            for case (let kind, let r?) in [("pearson", pearson), ("spearman", spearman)] {
                if let p = StudentT.twoSided(correlation: r, count: completeRows?.count ?? x.count) { add(kind, r, p) }
            }
        case (.categories, .categories):
            let result = ChiSquare.independence(table)
            add("cramers_v", result.cramersV, result.p)
        case (.categories, .numbers(let y, _)):
            let result = Correlation.ratio(kept(a.codes), kept(y), count: a.codeCount)
            add("correlation_ratio", result?.eta, result?.p)
        case (.numbers(let x, _), .categories):
            let result = Correlation.ratio(kept(b.codes), kept(x), count: b.codeCount)
            add("correlation_ratio", result?.eta, result?.p)
        }
        add("mutual_information", Correlation.mutualInformation(table), nil)
        return found
    }

    private static func contingencyTable(_ a: [Int32], _ b: [Int32], _ height: Int, _ width: Int) -> [[Int]] {
        var flat = [Int](repeating: 0, count: height * width)
        flat.withUnsafeMutableBufferPointer { flat in
            a.withUnsafeBufferPointer { a in
                b.withUnsafeBufferPointer { b in
                    for row in 0..<a.count { flat[Int(a[row]) &* width &+ Int(b[row])] &+= 1 }
                }
            }
        }
        return (0..<height).map { Array(flat[$0 * width..<($0 + 1) * width]) }
    }

    static var table: FindingTable<Association> {
        [
            .text("a", heading: "Column") { $0.a },
            .text("b", heading: "Other column") { $0.b },
            .text("kind", heading: "Measure") { $0.kind },
            .number("value", heading: "Value") { $0.value },
            .pValue("p", heading: "p") { $0.p },
            .pValue("p_adjusted") { $0.adjustedP },
        ]
    }
}
