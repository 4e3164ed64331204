internal import TableIO

/// Decides how to convert one column across all splits, using conventions inferred from the whole dataset.
struct ColumnConverter: Sendable {
    typealias Decision = (conversion: Conversion, notes: [String])

    /// One per table; nil if unknown.
    private let decimalSeparators: [NumberFormat.DecimalSeparator?]
    /// How to read dates whose own column is ambiguous.
    private let isDayFirst: Bool
    private let missing: MissingCells
    private let declared: [String: DeclaredColumn]

    /// - Parameters:
    ///   - columns: all text columns.
    ///   - separators: the field separator of each table that comes from delimited files.
    init(_ columns: [InferredColumn], separators: [UInt8?], declared: [String: DeclaredColumn]) {
        self.declared = declared
        decimalSeparators = DecimalSeparators.likely(columns, fieldSeparators: separators)
        isDayFirst = columns.contains { column in
            if case .dates(let dates) = column.type { dates.orders.contains(.dayMonthYear) } else { false }
        }
        missing = MissingCells(
            words: columns.reduce(into: []) { $0.formUnion($1.missingMarkers) },
            emptyIsMissing: separators.contains { $0 != nil })
    }

    /// - Parameter rewrite: tries a rewriting on all cells.
    func decide(
        _ column: InferredColumn, _ rewrite: (Conversion.Rewriting) throws -> RewrittenEvidence
    ) rethrows -> Decision {
        let evidence = column.evidence
        if let declared = declared[evidence.name], !evidence.anyIsNumeric,
            declared.isText || declared.values.contains(where: MissingMarker.matches(text:))
        {
            return (keptAsText(evidence), [])
        }
        switch column.type {
        case .unchanged where evidence.sample.hasMixedBooleans:
            return (.booleans, ["spells true and false in several ways, which were read alike"])
        case .unchanged: return (keptAsText(evidence), [])
        case .mostlyNumbers(let first, let count):
            let others = count == 1 ? "" : " and \(count - 1) more"
            let note =
                "holds numbers except for '\(first.prefix(40))'\(others), so the cells were read as text; clean them"
            return (keptAsText(evidence), [note])
        case .plainNumbers(let plain):
            let scans = evidence.details!.tables
            if plain.hasPoints, decimalSeparators.contains(.comma) {
                let points = scans.map(\.points.value)
                if DecimalSeparators.areGrouped(points, decimalSeparators) {
                    return try numbers(evidence, points, missing: [], rewrite)
                }
            }
            guard plain.hasVariantForms || evidence.anyIsNumeric,
                let types = numericTypes(evidence, scans.map(\.numbers))
            else { return (.unchanged, []) }
            return (.numbers(nil, types: types), [])
        case .numbers(let separators, let words): return try numbers(evidence, separators, missing: words, rewrite)
        case .dates(let dates):
            var notes = [dates.note].compactMap { $0 }
            if dates.isAmbiguous {
                notes.append(
                    "has days and months that can't be told apart; they were read \(isDayFirst ? "day" : "month") first"
                )
            }
            return (dates.conversion(isDayFirst: isDayFirst).map { .dates($0) } ?? .unchanged, notes)
        }
    }

    private func keptAsText(_ evidence: ValueEvidence) -> Conversion {
        let missing = missing.without(declared[evidence.name]?.values ?? [])
        let isMarked = evidence.lengths.map { missing.mayMark($0.value) }
        return isMarked.contains(true) ? .missing(missing, isMarked: isMarked) : .unchanged
    }

    /// Converts localised numbers, with each table's own separators. If that fails in any table, all stay text.
    private func numbers(
        _ evidence: ValueEvidence, _ separators: [NumberFormat.Evidence], missing words: Set<String>,
        _ rewrite: (Conversion.Rewriting) throws -> RewrittenEvidence
    ) rethrows -> Decision {
        // If a file is ambiguous, fall back on the same column in the other files.
        let proven = Set(separators.compactMap(\.provenSeparator))
        let common = proven.count == 1 ? proven.first : nil
        let formats = zip(separators, decimalSeparators).compactMap { $0.format(hint: $1 ?? common) }
        guard formats.count == separators.count else { return (keptAsText(evidence), []) }
        let rewriting = Conversion.Rewriting(formats: formats, missing: words)
        let rewritten = try rewrite(rewriting)
        guard rewritten.failures == 0 else { return (keptAsText(evidence), []) }
        // Plain numbers can stay text, unless equal values could then differ, as `3` and `3.0` do.
        let hasVariantForms = NumberSpellings(rewritten.plain)?.hasVariantForms ?? true
        let texts: [StorageType?] = evidence.types.map { $0 == .utf8 ? .utf8 : nil }
        guard let types = hasVariantForms || evidence.anyIsNumeric ? numericTypes(evidence, rewritten.numbers) : texts
        else { return (keptAsText(evidence), []) }
        var notes: [String] = []
        if let format = formats.first(where: \.isAmbiguous) {
            notes.append(
                format.decimalSeparator == .comma
                    ? "has numbers such as 1.234, read as thousands because the file has decimal commas or semicolons"
                    : "has numbers such as 1,234, read as thousands; write decimals with a point if they are decimals")
        }
        if !words.isEmpty {
            let listed = words.sorted().map { "'\($0)'" }.joined(separator: " and ")
            notes.append("has \(listed) among numbers, treated as missing values")
        }
        return (.numbers(rewriting, types: types), notes)
    }

    /// The type that each table's plain numbers get, if they are text. Returns nil if a cell is not a number.
    private func numericTypes(
        _ evidence: ValueEvidence, _ numbers: [LazySummary<NumberColumn.Summary>]
    ) -> [StorageType?]? {
        var types = [StorageType?](repeating: nil, count: numbers.count)
        for table in numbers.indices where evidence.types[table] == .utf8 {
            guard let type = numbers[table].value.type else { return nil }
            types[table] = type
        }
        return types
    }
}
