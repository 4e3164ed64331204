import ArgumentParser
import CommandSupport
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore

/// `quorum init`: writes a dataset's settings file.
struct InitCommand: ServiceUsingCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Write a settings file for quorum measure, with column roles and rules inferred from a dataset.",
        discussion: """
            The file says which files are which splits and subsets, and the data passes its rules. Read the \
            file, correct it, add your own rules and commit it:

              quorum init data/
              quorum measure --settings quorum.yaml
            """)

    @OptionGroup
    var data: DataOptions

    @OptionGroup(title: "Memory")
    var memory: MemoryOptions

    @Option(help: ArgumentHelp("The file to write; - for standard output.", valueName: "file"))
    var out = "quorum.yaml"

    @Flag(help: "Replace the file if it exists.")
    var force = false

    @Flag(
        help: ArgumentHelp(
            "Write settings for a pipeline that gets new data regularly. They compare every run with baseline.json, whose "
                + "history judges rows, ranges, categories and missing values."))
    var daily = false

    /// For programs whose data is in temporary files.
    @Flag(help: .private)
    var omitPaths = false

    @Flag(help: "Print the outcome and errors as JSON.")
    var json = false

    func run(service: any ServiceAccess) async throws {
        try await CommandFailure.reporting(json: json) {
            guard !data.frozen.isSpecified else {
                throw CommandFailure("usage", "a version's columns are known; name an export of it, or other files")
            }
            guard out == StandardOutput.name || force || !FilePattern.exists(out) else {
                throw CommandFailure(
                    "occupied",
                    "\(out) already exists; \(Surface.current == .python ? "remove it" : "replace it with --force"), "
                        + "or choose another file with \(option: .out)",
                    path: out)
            }
            try memory.apply(to: InputSize(data, service: service), json: json)
            let (text, warnings) = try draft()
            if json, out == StandardOutput.name { return print(try CommandOutput.json(["settings": text])) }
            try AtomicFile.write(Array(text.utf8), to: out)
            if json {
                print(try CommandOutput.json(["path": out]))
            } else if out != StandardOutput.name {
                for warning in warnings { print(TerminalText.plain(warning)) }
                print("Wrote \(out). Read and correct it, then run: quorum measure --settings \(ShellWord.quoted(out))")
            }
        }
    }

    /// The text of the file, and what its reader must know.
    private func draft() throws -> (text: String, warnings: [String]) {
        let threads = Processors.count
        let source = try DataSource(data, settings: nil, readsSubsets: true)!
        let collection = source.collection
        let start = settingsSource(collection.description)
        func asking(_ questions: [ReadingQuestion]) -> [String] { questions.map { "Please check: " + $0.text } }
        guard collection.hasSubsets else {
            do {
                let draft = try SettingsDraft(try source.load(threads: threads), source: start, threads: threads)
                return (draft.text, asking(draft.questions) + draft.warnings.map { "Warning: " + $0 })
            } catch let error as DatasetError
                where error.code != "usage" && collection.proposal != nil && data.columns.roles == ColumnRoles()
            {
                // The description is what the user needs to correct the reading.
                let proposed = settingsSource(collection.proposal!)
                return (
                    proposed.text(asking: [], sections: [[SettingsSource.comment(on: error)]]),
                    ["Warning: the data cannot be read like this: \(error)"]
                )
            }
        }
        var draft = CollectionDraft(collection, source: start)
        var warnings: [String] = []
        for (index, layout) in collection.subsets.enumerated() {
            do {
                draft.add(try source.load(subset: index, threads: threads), subset: layout.subset)
            } catch let error as DatasetError {
                draft.add(error)
                warnings.append("Warning: the subset \(layout.subset) cannot be read like this: \(error)")
            }
        }
        return (draft.text, asking(draft.questions) + warnings)
    }

    /// The keys that say where the data is and how it is read.
    private func settingsSource(_ description: DatasetDescription) -> SettingsSource {
        let paths = [("reference", data.columns.reference), ("audio_root", [data.audioRoot].compactMap(\.self))]
        let options: [(String, String?)] = [
            ("config", description.folder == nil ? nil : data.splits.configuration),
            ("header", data.files.header?.description),
            ("separator", data.files.separator.map { String(Unicode.Scalar($0)) }), ("encoding", data.files.encoding),
            ("sheet", data.files.sheet), ("exact_labels", data.exactLabels ? "true" : nil),
        ]
        // The paths of a proposal are patterns below the folder.
        let folder = DatasetDescription(data: data.file ?? "").folder
        let prefix = folder.map(relative).map { $0 == "." ? "" : $0 + "/" }
        let located = description.mappingPaths { path in
            guard let folder, let prefix, path.hasPrefix(folder + "/"), path.count > folder.count + 1 else {
                return relative(path)
            }
            return prefix + path.dropFirst(folder.count + 1)
        }
        var source = SettingsSource(
            omitPaths ? DatasetDescription() : located,
            options: (omitPaths ? [] : paths.map { ($0, $1.map(relative)) }) + [("subset", data.splits.subsets)]
                + options.map { ($0, [$1].compactMap(\.self)) })
        source.isDaily = daily
        return source
    }

    /// A path as seen from the folder of the settings file. An absolute one stays so, unless it lies in that folder.
    private func relative(_ path: String) -> String {
        func components(_ path: String) -> [String] {
            URL(filePath: path).absoluteURL.standardizedFileURL.resolvingSymlinksInPath().pathComponents
        }
        let file = URL(filePath: out)
        let target = URL(filePath: path)
        let folder = components(out == StandardOutput.name ? "." : file.deletingLastPathComponent().path)
        // The last component may be a link that is meant to be followed anew each time.
        let isNamed = !["", ".", ".."].contains(path.split(separator: "/").last ?? "")
        let wanted =
            isNamed
            ? components(target.deletingLastPathComponent().path) + [target.lastPathComponent] : components(path)
        let shared = zip(folder, wanted).prefix { $0 == $1 }.count
        guard !path.hasPrefix("/") || shared == folder.count else { return path }
        let steps = Array(repeating: "..", count: folder.count - shared) + wanted.dropFirst(shared)
        return steps.isEmpty ? "." : steps.joined(separator: "/")
    }
}
