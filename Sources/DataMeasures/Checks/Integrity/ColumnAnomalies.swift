internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The inconsistent values in one column, across all splits.
struct ColumnAnomalies: Sendable {
    /// As the file has it.
    var name: String
    /// The column that was read, which for a chat is derived from the file's.
    private let content: String
    let cells: AnomalousCells
    /// Whether the cells are sentences or lists, in which numbers, empty cells and variants of spelling are usual.
    let isFreeText: Bool
    /// Nil if it is not a text column.
    private let rules: AnomalyRules?
    private let nullSpellings: [(spelling: String, rows: Int)]
    let isConstant: Bool
    private let variants: SpellingVariants

    init(_ name: String, _ values: Partitioned<DistinctCells>, isFreeText: Bool) throws {
        let counts = try values.reduce("integrity.values.counts(\(name))") { CellCounts($0, isFreeText: isFreeText) }
            .get()
        let isFreeText = isFreeText || counts.areSentences
        self.name = name
        content = name
        self.isFreeText = isFreeText
        nullSpellings = isFreeText ? [] : counts.nullSpellings
        isConstant = counts.isConstant
        guard counts.isText else {
            cells = AnomalousCells()
            rules = nil
            variants = SpellingVariants()
            return
        }
        let (lengths, variants) = try together(
            { try UsualLengths.of(values, counts, name: "integrity.values.lengths(\(name))") },
            {
                isFreeText
                    ? SpellingVariants()
                    : try SpellingVariants.of(values, counts, name: "integrity.values.variants(\(name))")
            })
        let rules = AnomalyRules(counts, lengths: lengths, isFreeText: isFreeText)
        cells = try values.reduce("integrity.values.anomalies(\(name))") { AnomalousCells($0, rules) }.get()
        self.rules = rules
        self.variants = variants
    }

    var isClean: Bool { cells.rows.isEmpty && nullSpellings.isEmpty && !isConstant && variants.count == 0 }

    /// Whether a model would hardly notice: it ignores a constant column, and long or short cells are seldom wrong.
    ///
    /// A class such as `3+` belongs among numbers.
    var isHarmless: Bool {
        let strays = cells.examples.filter { $0.kind == .mixedTypes }
        let areOpenClasses =
            !strays.isEmpty && strays.allSatisfy { $0.excerpt?.wholeMatch(of: #/\d+\+|[<>]=?\d+/#) != nil }
        return (cells.rows[.mixedTypes] == nil || areOpenClasses) && cells.rows[.damaged] == nil
            && !variants.divideCategories && (!isFreeText || cells.rows[.punctuation] == nil)
    }

    /// The rows with an anomaly, a text that stands for a missing value, or a less common spelling.
    func flaggedRows(in whole: MeasuredData) -> [FlaggedRow] {
        guard let rules else { return [] }
        let values = DistinctCells(content, in: whole)
        guard let codes = values.codes else { return [] }
        let reasonOfKind = Dictionary(
            uniqueKeysWithValues: Anomaly.allCases.map { ($0, FlaggedRow.Reason($0.rawValue, column: name)) })
        var reasons = rules.anomalies(in: values).mapValues { $0.map { reasonOfKind[$0]! } }
        let null = FlaggedRow.Reason("null_spelling", column: name)
        let variant = FlaggedRow.Reason("variant", column: name)
        let groups = variants.count > 0 ? SpellingVariants.groups(values.stringCounts) : []
        let rareSpellings = Set(groups.flatMap { $0.spellings.dropFirst() }.map { Array($0.value.utf8) })
        codes.forEachValue { code, cell in
            if !nullSpellings.isEmpty, values.isMissing[code] { reasons[code, default: []].append(null) }
            if !rareSpellings.isEmpty, rareSpellings.contains(Array(cell)) {
                reasons[code, default: []].append(variant)
            }
        }
        return codes.codes.enumerated().flatMap { split, codes in
            codes.enumerated().flatMap { row, code in
                reasons[Int(code), default: []].map { FlaggedRow(split: split, row: row, reason: $0) }
            }
        }
    }

    /// Each problem found, with the number of its cells or values. A constant column has none to count.
    var faults: [(kind: String, rows: Int?)] {
        let counts =
            Anomaly.allCases.map { ($0.rawValue, cells.rows[$0] ?? 0) }
            + [("null_spelling", nullSpellings.reduce(0) { $0 + $1.rows }), ("variant", variants.count)]
        return counts.filter { $0.1 > 0 }.map { ($0, $1) } + (isConstant ? [("constant", nil)] : [])
    }

    /// One phrase per problem found.
    var phrases: [String] {
        var phrases = Anomaly.allCases.compactMap { kind in
            cells.rows[kind].map { "\(Wording.count($0, "cell")) \(kind.phrase)" }
        }
        if !nullSpellings.isEmpty {
            phrases.append("missing values spelled " + nullSpellings.map { "'\($0.spelling)'" }.joined(separator: ", "))
        }
        if let first = variants.listed.first {
            phrases.append(
                "\(Wording.count(variants.count, "value")) spelled several ways, such as "
                    + first.spellings.prefix(3).map { "'\(Excerpt.of($0.value))'" }.joined(separator: ", "))
        }
        if isConstant { phrases.append("constant value") }
        return phrases
    }

    /// What to do about each problem, as the start of a sentence that ends with the column.
    var advice: [String] {
        Anomaly.allCases.filter { cells.rows[$0] != nil }.map(\.advice)
            + (nullSpellings.isEmpty && variants.count == 0 ? [] : ["Use one spelling for each value in"])
            + (isConstant ? ["Drop the constant column"] : [])
    }

    static var table: FindingTable<Self> {
        let counts = FindingTable<[Anomaly: Int]>(
            columns: Anomaly.allCases.map { kind in .count(kind.rawValue) { $0[kind] ?? 0 } })
        let spellings: FindingTable<(spelling: String, rows: Int)> = [
            .text("spelling") { $0.spelling }, .count("rows") { $0.rows },
        ]
        let variants: FindingTable<FrequentValue> = [
            .text("value") { Excerpt.of($0.value) }, .count("rows") { $0.rows },
        ]
        return [
            .text("column", heading: "Column") { $0.name },
            .group(counts) { $0.cells.rows },
            .json("null_spellings") { spellings.values($0.nullSpellings) },
            .json("single_value") { .bool($0.isConstant) },
            .json("variants") { .list($0.variants.listed.map { variants.values($0.spellings) }) },
            .text(heading: "Problems") { $0.phrases.joined(separator: "; ") },
        ]
    }
}
