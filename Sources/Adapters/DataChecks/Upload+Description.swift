import DataMeasures
import DatasetReader
import Foundation
import LabelStore
import LabelWorker
import QuorumCore
import YAMLFiles

extension Upload {
    /// The text of a settings file with which `quorum measure` reads the user's own files as they were read here.
    ///
    /// - Parameter isDoubtful: Whether there are questions. The text then spells out the proposal, which confirms it.
    func description(isDoubtful: Bool) throws -> SettingsText {
        let header = "# quorum measure --settings \(UploadFolder.descriptionName)"
        var text =
            try folder.settingsPath.map { try SettingsText(contentsOf: $0) } ?? SettingsText([header, "version: 2"])
        let described = file?.description ?? DatasetDescription()
        let isDescribed = chosen.files == nil ? !described.isEmpty && !isDoubtful : described.namesSplits
        if !isDescribed {
            let own = (isDoubtful ? collection.proposal : nil) ?? collection.description
            // The file's other keys stay, such as the roles under `subsets`.
            try text.set(own.mappingPaths(folder.writtenPath).lines, replacing: DatasetDescription.fileKeys + ["skip"])
            if own.needsSecondVersion, text["version"]?.text != "2" { try text.set(["version: 2"]) }
        }
        let before = Self.keys(of: file?.roles ?? ColumnRoles())
        let after = Self.keys(of: file?.roles.overridden(by: namedRoles, hasSplits: hasSplits) ?? namedRoles)
        let changed = zip(before, after).filter { $0.columns != $1.columns }.map(\.1)
        try text.set(
            changed.filter { !$0.columns.isEmpty }.map { key, columns in
                "\(key): " + (columns.count == 1 ? YAMLNode.inline(columns[0]) : YAMLNode.inline(columns))
            }, replacing: changed.map(\.key))
        return text
    }

    /// Adds the problems that were accepted on the page.
    func addingAccepted(to description: SettingsText) throws -> SettingsText {
        let entries = accepted.map(\.decision).flatMap { decision in
            decision.entries.map {
                $0.replacing(#/reason: ""}$/#) { _ in "reason: \(YAMLNode.inline(decision.reason))}" }
            }
        }
        var text = description
        if !entries.isEmpty { try text.set(["accept:"] + entries.map { "  - " + $0 }, extending: "accept") }
        return text
    }

    private static func keys(of roles: ColumnRoles) -> [(key: String, columns: [String])] {
        func column(_ role: ColumnRoles.Role?) -> [String] { role.map { [$0.column] } ?? [] }
        return [
            ("input", roles.input), ("text", column(roles.text)), ("target", roles.target),
            ("label", column(roles.label)), ("id", column(roles.id)), ("group", roles.groups.map(\.column)),
            ("ignore", roles.ignored), ("split", column(roles.split)),
        ]
    }
}
