import ArgumentParser
import CommandSupport
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct VersionExportsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "exports", abstract: "List the finished exports of a version.")

    @Argument(help: VersionOptions.versionHelp)
    var version: String

    @OptionGroup var subject: VersionOptions

    func run() async throws {
        try await subject.options.withStore { store in
            let frozen = try await store.version(version, ofProject: subject.project)
            for export in try await store.versions.exports(of: frozen.id) {
                try subject.options.show(FinishedExportJSON(export), text: export.summary())
            }
        }
    }
}

extension FinishedExport {
    /// One line for a terminal.
    ///
    /// - Parameter matches: How many of its examples a lineage query found.
    func summary(matches: Int? = nil) -> String {
        var line = "\(format) at \(destination): "
        if let matches { line += "\(matches) of " }
        line += exampleCount == 1 ? "1 example" : "\(exampleCount) examples"
        if erasedCount > 0 { line += " (\(erasedCount) erased since)" }
        line += ", \(createdAt.iso8601)"
        if let verdict { line += ", gate: \(verdict)" }
        if let reason { line += " (accepted: \(reason))" }
        return line.escapingControlCharacters
    }
}
