internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The personal data in one column of one split, within one part.
///
/// Each distinct value is scanned once. It is identified by its value code, its index in the dictionary encoding.
struct PersonalDataMatches: Sendable {
    /// The properties of a match that decide whether it is discarded as a false positive.
    struct Form: Hashable, Codable, Sendable {
        let kind: PersonalDataKind
        let isGroupedCard: Bool
    }

    /// The matches in one distinct value.
    struct Value: Sendable {
        let first: Form
        /// The first match, masked.
        let masked: String
        let kinds: Set<PersonalDataKind>
        let hasGroupedCard: Bool
    }

    /// A row and its first match.
    struct Example: Comparable, Codable, Sendable {
        let ordinal: Int
        let location: [ReportValue.Member]
        let kind: PersonalDataKind
        let masked: String

        static func < (a: Example, b: Example) -> Bool { a.ordinal < b.ordinal }
    }

    struct Summary: Mergeable, Sendable {
        /// The number of rows with each kind of match.
        fileprivate(set) var rows: [PersonalDataKind: Int] = [:]
        /// The number of rows with a card number written in groups.
        fileprivate(set) var groupedCardRows = 0
        /// The number of rows whose matches of a kind are all placeholders.
        fileprivate(set) var placeholderRows: [PersonalDataKind: Int] = [:]
        /// The first rows for each form, because a part cannot know which forms will be discarded.
        fileprivate(set) var examples: [Form: Smallest<Example>] = [:]

        mutating func merge(_ other: Summary) {
            rows.merge(other.rows, uniquingKeysWith: +)
            groupedCardRows += other.groupedCardRows
            placeholderRows.merge(other.placeholderRows, uniquingKeysWith: +)
            examples.merge(other.examples)
        }
    }

    /// The number of batches. It is fixed so that floating-point sums do not depend on the number of threads.
    private static let batchCount = 64

    private(set) var codeOfRow: [Int32] = []
    /// The values that have matches, by code.
    private(set) var values: [Int32: Value] = [:]
    private(set) var summary = Summary()
    private(set) var tallies = ColumnTallies()
    /// The same tallies by value, if other parts may hold the same values.
    private(set) var tallyEntries: [ColumnTallies.Entry] = []
    /// The number of rows whose first match has each form.
    private var rowsByForm: [Form: Int] = [:]

    /// - Parameters:
    ///   - index: The index of `column` among the scanned columns.
    ///   - isWhole: Whether `part` holds all rows.
    init(_ column: ScannedColumn, index: Int, in part: MeasuredData, isWhole: Bool) {
        let split = part.splits[column.split]
        guard split.rowCount > 0 else { return }
        let (codes, table) = column.codes(in: part)
        codeOfRow = codes.codes[table]
        let frequencies = codes.counts(table: table)
        let length = (codes.count + Self.batchCount - 1) / Self.batchCount
        let batches = parallelMap(Self.batchCount, threads: part.settings.threads) { batch in
            PersonalDataMatches(
                codes, min(batch * length, codes.count)..<min((batch + 1) * length, codes.count), frequencies,
                entryColumn: isWhole ? nil : index)
        }
        for batch in batches {
            values.merge(batch.values) { first, _ in first }
            summary.merge(batch.summary)
            tallies.merge(batch.tallies)
            tallyEntries += batch.tallyEntries
            rowsByForm.merge(batch.rowsByForm, uniquingKeysWith: +)
        }
        findExamples(in: split, limit: part.settings.exampleLimit)
    }

    /// Scans one batch of distinct values.
    private init(_ codes: ValueCodes, _ batch: Range<Int>, _ frequencies: [Int], entryColumn: Int?) {
        codes.forEachValue(in: batch) { code, cell in
            guard frequencies[code] > 0, PersonalDataKind.mayOccur(in: cell) else { return }
            let (hits, byKind, groupedCards) = PersonalDataKind.find(in: cell)
            let found = ColumnTallies(byKind: byKind, groupedCards: groupedCards)
            if !found.isEmpty {
                tallies.merge(found)
                if let entryColumn {
                    tallyEntries += found.entries(value: RowKey(value: cell), column: entryColumn)
                }
            }
            guard let first = hits.first else { return }
            let value = Value(
                first: Form(kind: first.kind, isGroupedCard: first.isGroupedCard),
                masked: PersonalDataKind.masked(cell[first.range]), kinds: Set(hits.map(\.kind)),
                hasGroupedCard: hits.contains(where: \.isGroupedCard))
            for kind in value.kinds { summary.rows[kind, default: 0] += frequencies[code] }
            let real = hits.filter { !PlaceholderData.isPlaceholder(cell[$0.range], kind: $0.kind) }
            for kind in value.kinds.subtracting(real.map(\.kind)) {
                summary.placeholderRows[kind, default: 0] += frequencies[code]
            }
            if value.hasGroupedCard { summary.groupedCardRows += frequencies[code] }
            rowsByForm[value.first, default: 0] += frequencies[code]
            values[Int32(code)] = value
        }
    }

    private mutating func findExamples(in split: Dataset.Split, limit: Int) {
        var wanted = rowsByForm.mapValues { min($0, limit) }.filter { $0.value > 0 }
        for (row, code) in codeOfRow.enumerated() {
            guard !wanted.isEmpty else { return }
            guard let value = values[code], let remaining = wanted[value.first] else { continue }
            wanted[value.first] = remaining > 1 ? remaining - 1 : nil
            summary.examples[value.first, default: Smallest(limit: limit)].insert(
                Example(
                    ordinal: split.ordinal(row), location: split.qualifiedLocation(of: row), kind: value.first.kind,
                    masked: value.masked))
        }
    }
}
