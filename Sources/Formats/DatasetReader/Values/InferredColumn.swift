/// The inferred type of a text column.
enum InferredType: Sendable {
    case unchanged
    case plainNumbers(NumberSpellings)
    /// Formatted numbers, with the evidence per table and up to two frequent words that mark missing values.
    case numbers(evidence: [NumberFormat.Evidence], missing: Set<String>)
    case dates(DateColumns)
    /// Numbers except for `count` cells, such as `first`.
    case mostlyNumbers(first: String, count: Int)
}

/// A text column with its type across all tables.
struct InferredColumn: Sendable {
    let evidence: ValueEvidence
    let type: InferredType
    /// The missing-value markers among its numbers or dates.
    let missingMarkers: Set<[UInt8]>

    /// - Precondition: The evidence `isSufficient`.
    init(_ evidence: ValueEvidence) {
        self.evidence = evidence
        (type, missingMarkers) = Self.infer(evidence)
    }

    private static func infer(_ evidence: ValueEvidence) -> (InferredType, Set<[UInt8]>) {
        guard let details = evidence.details else { return (.unchanged, []) }
        func dates() -> DateColumns? { DateColumns(details.tables, hasValues: evidence.sample.tablesWithValues) }
        switch evidence.sample.kind {
        case .plainNumbers where NumericTime.isDateName(evidence.name):
            if let days = dates(), days.areSerialDays { return (.dates(days), days.missingMarkers) }
            fallthrough
        case .plainNumbers:
            if let plain = NumberSpellings(details.tables.map(\.plain)) { return (.plainNumbers(plain), []) }
            fallthrough
        case .localisedNumbers, .mostlyNumbers: return details.numeric.value.result(values: details.distinct)
        case .dates:
            // Dates in a single ISO 8601 format already compare correctly as text.
            if let length = evidence.sample.lengthOfDates, evidence.lengths.allSatisfy({ $0.value.areAll(length) }) {
                return (.unchanged, [])
            }
            guard let dates = dates() else { return (.unchanged, []) }
            return (.dates(dates), dates.missingMarkers)
        case .other: return (.unchanged, [])
        }
    }
}
