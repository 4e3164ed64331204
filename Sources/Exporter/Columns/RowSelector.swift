internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Applies all conditions of an `ExportFilter` during one pass over a version.
struct RowSelector: Sendable {
    private var examples: ExampleSelector
    private var corrections: CorrectionSelector?

    init(_ filter: ExportFilter, subject: ExportSubject, version: DatasetVersion, store: LabelStore)
        async throws(ExportError)
    {
        examples = try ExampleSelector(filter, subject: subject)
        corrections = try await CorrectionSelector(filter, version: version, store: store)
    }

    var excluded: Int { examples.excluded }

    mutating func select(from page: [Example]) async throws(ExportError) -> [Example] {
        let corrected = try await corrections?.select(from: page)
        return page.filter { examples.includes($0, matchesModel: corrected?.contains(ObjectIdentifier($0)) ?? true) }
    }

    /// - Throws: `ExportError` that names the condition to blame, if no example is left.
    func finish() throws(ExportError) {
        try corrections?.finish()
        try examples.finish()
    }
}
