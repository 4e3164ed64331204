internal import DatasetReader
internal import TableIO

/// `privacy.pii`: finds personally identifiable information.
///
/// It scans text columns and columns of long numbers for e-mail addresses, phone numbers, IP addresses, IBANs, card
/// numbers and national identifiers. The last three need valid check digits. US and UK identifiers have none, so they
/// match by format and only warn. One in ten random numbers passes the card checksum, so in a column with no more valid
/// numbers than that, only numbers grouped as on a card are reported.
///
/// Matches are masked in every cell excerpt in the report, but labels and protected groups are shown unmasked. Names
/// and postal addresses are not detected, so a pass does not prove that there is no personal data.
struct PersonalData: InMemoryCheck {
    let id = "privacy.pii"
    let title = "Personal data (PII)"

    static let failShare = Threshold(
        "privacy.pii.rows_fail", 0.01,
        "valid IBANs, card numbers and national identifiers per row, in excess of chance, above which the check fails")
    var thresholds: [Threshold] { [Self.failShare] }

    /// The matches in one column of one split. A value code is an index into the column's distinct values.
    private struct ColumnScan {
        let split: Int
        let column: String
        let isNumeric: Bool
        let codeOfRow: [Int32]
        /// The matches in each value, keyed by value code.
        var matches: [Int32: ValueMatches] = [:]
        /// The kinds whose matches are false positives, except for card numbers written in groups.
        var discarded: [PersonalDataKind] = []
        /// The number of rows with each kind of match.
        var rows: [PersonalDataKind: Int] = [:]
        /// For each kind, the number of valid checksums and the number expected by chance.
        var tallies: [PersonalDataKind: ChecksumTally] = [:]
        /// The tally of card numbers written in groups, such as `4111 1111 1111 1111`.
        var groupedCards = ChecksumTally()
        /// The number of rows with a card number written in groups.
        var groupedCardRows = 0
        /// The first few rows with a match, for the report's examples.
        var found: [(row: Int, match: Match)] = []

        /// Discards the kinds whose valid checksums are explained by chance, and returns them. Card numbers written in
        /// groups are always kept.
        mutating func discardChanceMatches() -> [PersonalDataKind] {
            let byChance = tallies.filter { _, tally in
                tally.withoutChecksum == 0 && (tally.isByChance || isNumeric && tally.excess == 0)
            }
            for kind in byChance.keys {
                rows[kind] = kind == .card && groupedCardRows > 0 ? groupedCardRows : nil
                tallies[kind] = nil
            }
            if groupedCards.seen > 0 { tallies[.card, default: ChecksumTally()].add(groupedCards) }
            return Array(byChance.keys)
        }
    }

    private struct Match {
        let kind: PersonalDataKind
        let isGroupedCard: Bool
        let masked: String
    }

    /// The matches in one distinct value.
    private struct ValueMatches {
        let first: Match
        let kinds: Set<PersonalDataKind>
        let hasGroupedCard: Bool
    }

    func measure(_ data: MeasuredData) -> Finding {
        let columns = data.splits.enumerated().flatMap { split, part in
            part.table.columns.filter(\.mayHoldPersonalData).map { (split: split, column: $0) }
        }
        guard !columns.isEmpty else { return .skipped("there is no column of text or of long numbers") }
        let limit = data.settings.exampleLimit
        let shared = Set(columns.map(\.column.name).filter(data.hasColumn)).sorted()
        let codes = Dictionary(uniqueKeysWithValues: zip(shared, data.valueCodes(shared)))
        let threads = data.settings.threads
        let scans = columns.map { split, column in
            guard let codes = codes[column.name] else {
                return Self.scanColumn(split, column, ValueCodes([column]), table: 0, limit: limit, threads: threads)
            }
            return Self.scanColumn(split, column, codes, table: split, limit: limit, threads: threads)
        }
        let found = scans.filter { !$0.rows.isEmpty }
        let isSerious = found.contains {
            $0.tallies.values.reduce(0) { $0 + $1.excess } > data[Self.failShare]
                * Double(data.splits[$0.split].rowCount)
        }
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : isSerious ? .fail : .warn, summary: summary(found),
                advice:
                    "Remove or redact this data before sharing the dataset, or make sure that you have consent. A "
                    + "model may reproduce it verbatim.",
                values: [
                    "columns": .list(found.map { value($0, data) }),
                    "kinds": .list(PersonalDataKind.allCases.map { .text($0.rawValue) }),
                ],
                examples: found.flatMap { scan in
                    scan.found.map { hit in
                        ReportValue(
                            data.splits[scan.split].qualifiedLocation(of: hit.row),
                            adding: [
                                "column": .text(scan.column),
                                "kind": .text(hit.match.kind.rawValue),
                                "masked": .text(hit.match.masked),
                            ])
                    }
                }.prefix(limit).map { $0 },
                figures: found.isEmpty ? [] : [table(data).figure("Rows with personal data", found.flatMap(kinds))],
                rows: { found.flatMap(flaggedRows) }))
    }

    private func flaggedRows(_ scan: ColumnScan) -> [FlaggedRow] {
        let reasons = kinds(scan).map {
            (kind: $0.kind, reason: FlaggedRow.Reason($0.kind.rawValue, column: scan.column))
        }
        var rows: [FlaggedRow] = []
        for (row, code) in scan.codeOfRow.enumerated() {
            guard let matches = scan.matches[code] else { continue }
            for (kind, reason) in reasons where matches.kinds.contains(kind) {
                guard !scan.discarded.contains(kind) || kind == .card && matches.hasGroupedCard else { continue }
                rows.append(FlaggedRow(split: scan.split, row: row, reason: reason))
            }
        }
        return rows
    }

    /// The number of batches. It is fixed so that floating-point sums do not depend on the number of threads.
    private static let batchCount = 64

    /// The matches in one batch of distinct values.
    private struct BatchMatches: Sendable {
        var rows: [PersonalDataKind: Int] = [:]
        var tallies: [PersonalDataKind: ChecksumTally] = [:]
        var groupedCards = ChecksumTally()
        var groupedCardRows = 0
        var byCode: [Int32: ValueMatches] = [:]
    }

    /// Scans each distinct value of the column once.
    private static func scanColumn(
        _ split: Int, _ column: Column, _ codes: ValueCodes, table: Int, limit: Int, threads: Int
    ) -> ColumnScan {
        var scan = ColumnScan(
            split: split, column: column.name, isNumeric: !column.isText, codeOfRow: codes.codes[table])
        let frequencies = codes.counts(table: table)
        let length = (codes.count + batchCount - 1) / batchCount
        let matches = parallelMap(batchCount, threads: threads) { part in
            search(codes, min(part * length, codes.count)..<min((part + 1) * length, codes.count), frequencies)
        }
        for part in matches {
            scan.groupedCards.add(part.groupedCards)
            scan.groupedCardRows += part.groupedCardRows
            scan.rows.merge(part.rows, uniquingKeysWith: +)
            for (kind, tally) in part.tallies { scan.tallies[kind, default: ChecksumTally()].add(tally) }
            scan.matches.merge(part.byCode) { first, _ in first }
        }
        scan.discarded = scan.discardChanceMatches()
        // In a column with negative numbers, a leading plus is a sign and not a dialing prefix.
        if scan.isNumeric, scan.rows[.phone] != nil, codes.hasNegative {
            scan.rows[.phone] = nil
            scan.discarded.append(.phone)
        }
        guard !scan.rows.isEmpty else { return scan }
        for (row, code) in codes.codes[table].enumerated() {
            guard scan.found.count < limit else { break }
            if let first = scan.matches[code]?.first, first.isGroupedCard || !scan.discarded.contains(first.kind) {
                scan.found.append((row, first))
            }
        }
        return scan
    }

    private static func search(_ codes: ValueCodes, _ part: Range<Int>, _ frequencies: [Int]) -> BatchMatches {
        var matches = BatchMatches()
        for code in part where frequencies[code] > 0 {
            codes.withValue(Int32(code)) { cell in
                let (hits, tallies, groupedCards) = PersonalDataKind.find(in: cell)
                // Tally a checksum once per distinct value, however many rows repeat it.
                matches.groupedCards.add(groupedCards)
                for (kind, tally) in tallies { matches.tallies[kind, default: ChecksumTally()].add(tally) }
                guard let first = hits.first else { return }
                let found = ValueMatches(
                    first: Match(
                        kind: first.kind, isGroupedCard: first.isGroupedCard,
                        masked: PersonalDataKind.masked(cell[first.range])),
                    kinds: Set(hits.map(\.kind)), hasGroupedCard: hits.contains(where: \.isGroupedCard))
                for kind in found.kinds { matches.rows[kind, default: 0] += frequencies[code] }
                if found.hasGroupedCard { matches.groupedCardRows += frequencies[code] }
                matches.byCode[Int32(code)] = found
            }
        }
        return matches
    }

    private func summary(_ found: [ColumnScan]) -> String {
        var rows: [PersonalDataKind: Int] = [:]
        var tallies: [PersonalDataKind: ChecksumTally] = [:]
        for scan in found {
            rows.merge(scan.rows, uniquingKeysWith: +)
            for (kind, tally) in scan.tallies { tallies[kind, default: ChecksumTally()].add(tally) }
        }
        let parts = PersonalDataKind.allCases.compactMap { kind in
            rows[kind].map { rows in
                let phrase = "\(kind.pluralName) in \(Wording.count(rows, "row"))"
                guard let tally = tallies[kind], tally.withoutChecksum > 0 else { return phrase }
                return phrase + " (\(Wording.count(tally.withoutChecksum)) by their form alone)"
            }
        }
        return parts.isEmpty ? "no personal data of the supported kinds was found" : parts.joined(separator: ", ")
    }

    private typealias KindCount = (scan: ColumnScan, kind: PersonalDataKind, rows: Int)

    private func kinds(_ scan: ColumnScan) -> [KindCount] {
        PersonalDataKind.allCases.compactMap { kind in scan.rows[kind].map { (scan, kind, $0) } }
    }

    private func value(_ scan: ColumnScan, _ data: MeasuredData) -> ReportValue {
        [
            "split": .text(data.splits[scan.split].name), "column": .text(scan.column),
            "found": table(data).values(kinds(scan)),
        ]
    }

    private func table(_ data: MeasuredData) -> FindingTable<KindCount> {
        [
            .text(heading: "Split") { data.splits[$0.scan.split].name },
            .text(heading: "Column") { $0.scan.column },
            .custom(
                "kind", heading: "Kind", json: { .text($0.rawValue) }, cell: \PersonalDataKind.pluralName, { $0.kind }),
            .count("rows", heading: "Rows") { $0.rows },
            .proportion("rows_interval", heading: "Share") { ($0.rows, of: data.splits[$0.scan.split].rowCount) },
            .count("numbers") { $0.scan.tallies[$0.kind]?.seen },
            .number("by_chance") { $0.scan.tallies[$0.kind]?.byChance },
            .count("by_form_alone") { $0.scan.tallies[$0.kind]?.withoutChecksum },
        ]
    }
}

extension ValueCodes {
    /// Whether any value starts with a minus sign.
    fileprivate var hasNegative: Bool {
        (0..<Int32(count)).contains { withValue($0) { $0.first == UInt8(ascii: "-") } }
    }
}

extension Column {
    /// The length of the shortest card number.
    private static let minDigits = 13

    /// Whether the column holds text, long numbers or numbers with a leading plus.
    fileprivate var mayHoldPersonalData: Bool {
        switch storage {
        case .utf8(let text):
            if isText { return true }
            return text.withCells { cells in
                (0..<count).contains { row in
                    let cell = cells[row]
                    return cell.count >= Self.minDigits || cell.first == UInt8(ascii: "+")
                }
            }
        case .int64(let values): return values.contains { $0 >= 1_000_000_000_000 }
        case .binary, .float64, .bool: return false
        }
    }
}
