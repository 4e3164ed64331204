import ArgumentParser
import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import LabelWorker
import QuorumCore

/// `quorum init`: writes a dataset's settings file.
struct InitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "init",
        abstract: "Write a settings file for quorum measure, with column roles and rules inferred from a dataset.",
        discussion: """
            The data passes the rules that are written. Read the file, correct it, add your own rules and commit it:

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

    /// For programs whose data is in temporary files.
    @Flag(help: .private)
    var omitPaths = false

    @Flag(help: "Print the outcome and errors as JSON.")
    var json = false

    func run() async throws {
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
            try memory.apply(to: InputSize(data), json: json)
            let threads = ProcessInfo.processInfo.activeProcessorCount
            let draft = try SettingsDraft(await data.input(threads: threads), source: source, threads: threads)
            let text = draft.text
            if json, out == StandardOutput.name { return print(try CommandOutput.json(["settings": text])) }
            try AtomicFile.write(Array(text.utf8), to: out)
            if json {
                print(try CommandOutput.json(["path": out]))
            } else if out != StandardOutput.name {
                for warning in draft.warnings { print("Warning: \(warning)") }
                print("Wrote \(out). Read and correct it, then run: quorum measure --settings \(ShellWord.quoted(out))")
            }
        }
    }

    /// The keys that say where the data is and how it is read.
    private var source: [(key: String, values: [String])] {
        let splits = data.splits.files.map { split, paths in
            (["train", "validation", "test"].contains(split) ? split : "splits." + split, paths)
        }
        let paths =
            [("data", [data.file].compactMap(\.self))] + splits + [
                ("reference", data.columns.reference), ("audio_root", [data.audioRoot].compactMap(\.self)),
            ]
        let options: [(String, String?)] = [
            ("config", data.splits.configuration), ("header", data.files.header?.description),
            ("separator", data.files.separator.map { String(Unicode.Scalar($0)) }), ("encoding", data.files.encoding),
            ("sheet", data.files.sheet), ("exact_labels", data.exactLabels ? "true" : nil),
        ]
        return (omitPaths ? [] : paths.map { ($0, $1.map(relative)) }) + options.map { ($0, [$1].compactMap(\.self)) }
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
