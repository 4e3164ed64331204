import ArgumentParser
import Foundation
import LabelServices
import LabelStore
import QuorumCore

/// How `quorum export` records a finished export for `quorum lineage`.
struct ExportRecordOptions: ParsableArguments {
    /// The destination to record. A job exports to a temporary folder, and its worker then moves the files here.
    @Option(help: .private)
    var recordAs: String?

    /// Records an export, or warns if the database cannot be written, as with a read replica.
    ///
    /// - Throws: Only in a server's job, where nobody would see the warning and later jobs would reuse the unrecorded
    ///   export.
    func save(_ export: NewExport, in store: LabelStore) async throws {
        var export = export
        if let recordAs { export.destination = recordAs }
        do {
            try await store.versions.recordExport(export, at: .now)
        } catch {
            guard recordAs == nil else { throw error }
            let warning =
                "warning: The export is complete but was not recorded, so quorum lineage will not list it. \(error)\n"
            FileHandle.standardError.write(Data(warning.utf8))
        }
    }
}
