package import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Checks the rows of an export before any of them is written.
package protocol ExportGate: Sendable {
    /// - Throws: `ExportError` if the rows cannot be measured. A failed check is a result, not an error.
    func check(_ rows: ExportedRows) async throws(ExportError) -> GateResult
}

extension ExportGate {
    /// Checks the rows, and throws unless they pass or their failures are accepted.
    func enforce(on rows: ExportedRows) async throws(ExportError) -> GateResult {
        let result = try await check(rows)
        guard result.stopsExport else { return result }
        var refusal = ExportError(
            .gateFailed, "version \(rows.version.name)",
            "the quality gate stopped the export: \(result.failures.map(\.description).joined(separator: "; "))",
            remedy: "fix the data and freeze a new version, export anyway with \(option: .accept) \"REASON\", "
                + "or choose other checks with \(option: .failOn)")
        refusal.gate = result
        throw refusal
    }
}

/// The examples of a version that an export writes.
package struct ExportedRows: Sendable {
    let version: DatasetVersion
    let store: LabelStore
    let spool: ExampleSpool
    /// Each example's split; nil for examples that are erased, filtered out or skipped by the format.
    let splitsByOrdinal: [Split?]
    /// The fields and questions of a form that are exported.
    let form: Form
    /// Whether the rows hold their labels. Otherwise the labels only chose the rows.
    package let holdsLabels: Bool

    package func acceptedProblems() async throws(ExportError) -> [AcceptedProblem] {
        do {
            return try await store.versions.acceptedProblems(of: version.id)
        } catch {
            throw ExportError(store: error)
        }
    }

    /// Loads the examples for measuring.
    package func table(withVotes: Bool) async throws(ExportError) -> VersionTable {
        try await VersionTable.load(version.id, from: store, spool: spool, withVotes: withVotes, narrowedTo: form) {
            splitsByOrdinal[$0] != nil
        }
    }
}
