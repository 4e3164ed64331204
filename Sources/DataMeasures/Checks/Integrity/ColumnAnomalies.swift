internal import DatasetReader
internal import MapReduce
internal import QuorumCore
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
            !strays.isEmpty && strays.allSatisfy { $0.excerpt.wholeMatch(of: #/\d+\+|[<>]=?\d+/#) != nil }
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

    /// Returns one finding for each kind of inconsistency, with garbled characters first.
    func findings(_ verdict: Verdict, _ data: some MeasurementContext) -> [Finding] {
        var findings = [Anomaly.damaged, .mixedTypes, .punctuation, .length].compactMap { kind -> Finding? in
            guard let rows = cells.rows[kind] else { return nil }
            let examples = cells.examples.filter { $0.kind == kind }
            let instances = examples.prefix(kind == .length ? 1 : examples.count).map(\.subject).distinct.sorted()
            return data.finding(
                verdict, rows: rows, column: name, kind: kind.rawValue,
                statement: kind.statement(column: name, cells: rows, instances: instances),
                advice: kind.advice(column: name)
            ).with(
                tier: kind == .damaged ? .defect : nil,
                topic: [.punctuation, .length].contains(kind) ? .outliers : nil,
                examples: examples.prefix(min(2, data.settings.exampleLimit)).map { $0.reported(column: name) })
        }
        let oneSpelling: Message = "Use one spelling for each value in '\(name)'."
        if let first = variants.listed.first {
            let size = Finding.Size(Double(variants.count), unit: Finding.Size.valuesUnit, total: data.rowsOfAllSplits)
            findings.append(
                data.finding(
                    verdict, size, column: name, kind: "variant",
                    statement:
                        "'\(name)' has \(count: variants.count) value\(plural: variants.count) spelled several ways, "
                        + "such as \(subjects: first.spellings.prefix(3).map(\.value))",
                    advice: oneSpelling))
        }
        if !nullSpellings.isEmpty {
            let rows = nullSpellings.reduce(0) { $0 + $1.rows }
            findings.append(
                data.finding(
                    verdict, rows: rows, column: name, kind: "null_spelling",
                    statement:
                        "'\(name)' has \(count: rows) missing values spelled \(subjects: nullSpellings.map(\.spelling), limit: 5)",
                    advice: oneSpelling))
        }
        if isConstant {
            findings.append(
                data.finding(
                    verdict, rows: data.outline.splits.reduce(0) { $0 + $1.rowCount }, column: name, kind: "constant",
                    statement: "'\(name)' has a constant value", advice: "Drop the constant column '\(name)'."
                ).with(topic: .distribution))
        }
        return findings
    }

    static func table(_ data: some MeasurementContext) -> FindingTable<Self> {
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
            .text(heading: "Problems") { $0.findings(.pass, data).map(\.statement.text).joined(separator: "; ") },
        ]
    }
}
