import CommandSupport
import DataMeasures
import DatasetReader
import Foundation

extension DataOptions {
    /// A description of the input for the status line.
    var source: String {
        if let file { return file }
        let files = splits.files.flatMap(\.paths)
        return files.isEmpty ? frozen.version.map { "version \($0)" } ?? "the data" : files.joined(separator: ", ")
    }

    /// The command that writes a clean copy of these files; nil for a frozen version, which does not change.
    ///
    /// - Parameter mayDivide: Whether cleaning would divide a single split, unless it is told not to.
    func repairCommand(_ repair: RepairOptions, settings: String?, vectorColumn: String?, mayDivide: Bool) -> String? {
        guard !frozen.isSpecified else { return nil }
        let repeated = [("subset", splits.subsets), ("keep", repair.keptSplits), ("drop", repair.droppedChecks)]
        let flags = [
            mayDivide && repair.keptSplits.isEmpty ? "--no-split" : nil, repair.joinsSimilar ? "--join-similar" : nil,
        ]
        let words =
            repeated.flatMap { name, values in values.flatMap { ["--" + name, $0] } } + flags.compactMap(\.self)
        let output = ["--out", Self.unusedOutputFolder()]
        return command("clean", settings: settings, vectorColumn: vectorColumn, adding: words + output)
    }

    /// Returns `clean`, or else the first of `clean-2`, `clean-3` and so on that does not exist.
    private static func unusedOutputFolder() -> String {
        let names = (1...).lazy.map { $0 == 1 ? "clean" : "clean-\($0)" }
        return names.first { !FileManager.default.fileExists(atPath: $0) }!
    }

    /// A command that reads the same files in the same way, with all their subsets.
    func command(_ name: String, settings: String?, vectorColumn: String?, adding others: [String] = []) -> String {
        let named = splits.files.flatMap { split, paths in
            ["train", "validation", "test"].contains(split)
                ? ["--" + split] + paths : paths.flatMap { ["--named-split", "\(split)=\($0)"] }
        }
        let single: [(String, String?)] = [
            ("settings", settings), ("config", splits.configuration), ("split", columns.split),
            ("label", columns.label),
            ("text", columns.text), ("vectors", vectorColumn),
            ("id", columns.id), ("time", columns.time), ("audio", columns.audio), ("audio-root", audioRoot),
            ("encoding", files.encoding),
            ("sheet", files.sheet), ("separator", files.separator.map { String(Unicode.Scalar($0)) }),
        ]
        let repeated = [
            ("input", columns.input), ("target", columns.target), ("ignore", columns.ignore), ("group", columns.group),
            ("reference", columns.reference),
        ]
        let options = single.map { ($0, [$1].compactMap { $0 }) } + repeated
        let flags = [
            files.header.map { $0 ? "--header" : "--no-header" }, exactLabels ? "--exact-labels" : nil,
        ]
        let words =
            [file].compactMap { $0 } + named + options.flatMap { name, values in values.flatMap { ["--" + name, $0] } }
            + flags.compactMap { $0 }
        return (["quorum", name] + words + others).map(ShellWord.quoted).joined(separator: " ")
    }
}
