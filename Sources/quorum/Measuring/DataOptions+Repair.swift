import DataMeasures
import DatasetReader

extension DataOptions {
    /// The command that writes a clean copy of these files; nil for a frozen version, which does not change.
    func repairCommand(_ repair: RepairOptions, settings: String?, vectorColumn: String?) -> String? {
        guard !frozen.isSpecified else { return nil }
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
            ("reference", columns.reference), ("keep", repair.keptSplits), ("drop", repair.droppedChecks),
        ]
        let options = single.map { ($0, [$1].compactMap { $0 }) } + repeated
        let flags = [
            files.header.map { $0 ? "--header" : "--no-header" }, exactLabels ? "--exact-labels" : nil,
            repair.keptSplits.isEmpty ? "--no-split" : nil,
            repair.joinsSimilar ? "--join-similar" : nil,
        ]
        let words =
            [file].compactMap { $0 } + named + options.flatMap { name, values in values.flatMap { ["--" + name, $0] } }
            + flags.compactMap { $0 }
        return (["quorum", "clean"] + words + ["--out", "clean"]).map(ShellWord.quoted).joined(separator: " ")
    }
}
