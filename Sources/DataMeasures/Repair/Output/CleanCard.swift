internal import DatasetReader
internal import TableIO
internal import YAMLFiles

/// The README.md that tells Hugging Face's `load_dataset` which files of a cleaned folder are data, and how to read them.
struct CleanCard {
    /// Without a card, `load_dataset` finds these splits by their file names.
    private static let usualSplits: Set = ["train", "validation", "test"]

    let splits: [String]
    let format: CleanFormat
    /// The arguments of the loader, as lines of YAML. Those for delimited files are pandas'.
    var options: [String] = []

    /// Returns nil if `load_dataset` reads the folder correctly without a card, or does not know its format.
    var text: String? {
        guard format != .conll, !options.isEmpty || !Self.usualSplits.isSuperset(of: splits) else { return nil }
        let files = splits.flatMap { split in
            // `datasets` allows no hyphen in the name of a split.
            [
                "- split: " + YAMLNode.inline(split.replacing("-", with: "_")),
                "  path: " + YAMLNode.inline("\(split).\(format.rawValue)"),
            ]
        }
        let configuration = (["data_files:"] + files + options).map { "  " + $0 }
        let body = "Cleaned with Quorum. `changes.csv` lists the rows that were dropped or moved."
        return (["---", "configs:", "- config_name: default"] + configuration + ["---", "", body, ""]).joined(
            separator: "\n")
    }

    /// Adds the options for copies of these files, which are all written alike.
    mutating func describe(_ files: [FileRecords]) {
        guard let first = files.first else { return }
        if first.encoding != "utf-8" { options.append("encoding: " + YAMLNode.inline(first.encoding)) }
        guard let dialect = first.dialect else { return }
        if let long = dialect.longSeparator {
            // pandas takes several characters for a regular expression.
            let pattern = long == .spaces ? " {2,}" : long.rawValue.replacing("|", with: "[|]")
            options += ["sep: '\(pattern)'", "engine: python"]
        } else if dialect.separator != (format == .tsv ? 0x09 : UInt8(ascii: ",")) {
            // The cells of a single column may hold any usual separator.
            let byte = dialect.separator == DelimitedDialect.noSeparator ? 0x1F : dialect.separator
            options.append("sep: " + (byte == 0x20 ? #"'\s+'"# : YAMLNode.inline(String(Unicode.Scalar(byte)))))
        }
        if dialect.isPadded { options.append("skipinitialspace: true") }
        if dialect.quote != UInt8(ascii: "\"") { options.append(#"quotechar: "'""#) }
        if files.allSatisfy({ $0.dialect?.quoting == .literal }) { options.append("quoting: 3") }
        if dialect.quoting == .escaped { options.append(#"escapechar: '\'"#) }
        let preamble = first.lines.skipped.filter { $0.lines.lowerBound <= first.preambleLength }
        let endsInHeader = preamble.last.map { $0.reason == .header && $0.lines.count == 1 } ?? false
        let skipped = first.preambleLength - (endsInHeader ? 1 : 0)
        if skipped > 0 { options.append("skiprows: \(skipped)") }
        if !endsInHeader { options.append("column_names: " + YAMLNode.inline(first.columns)) }
    }
}
