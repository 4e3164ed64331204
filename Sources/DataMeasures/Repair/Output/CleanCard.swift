internal import Crypto
internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// The README.md that tells Hugging Face's `load_dataset` which files of a cleaned folder are data, and how to read them.
struct CleanCard {
    /// Without a card, `load_dataset` finds these splits by their file names.
    private static let usualSplits: Set = ["train", "validation", "test"]

    let plan: CleanPlan
    let format: CleanFormat
    /// The arguments of the loader, as lines of YAML. Those for delimited files are pandas'.
    let options: [String]

    /// The option that declares the columns' types, as lines of YAML.
    static func features(_ columns: [(name: String, type: String)]) -> [String] {
        ["features:"] + columns.flatMap { ["- name: " + YAMLNode.quoted($0.name), "  dtype: " + $0.type] }
    }

    /// Returns nil if `load_dataset` reads the folder correctly without a card, or does not know its format.
    ///
    /// - Parameter folder: The folder with the finished splits.
    func text(describing folder: String) throws(DatasetError) -> String? {
        guard format != .conll, !options.isEmpty || splits != plan.splits || !Self.usualSplits.isSuperset(of: splits)
        else { return nil }
        return Self.text(
            configurations: [("default", try configuration(describing: folder))],
            body: "Cleaned with Quorum. `changes.csv` lists the rows that were dropped or moved.")
    }

    /// A card with the lines of each configuration.
    static func text(configurations: [(name: String, lines: [String])], body: String) -> String {
        let entries = configurations.flatMap { ["- config_name: " + YAMLNode.quoted($0)] + $1.map { "  " + $0 } }
        return (["---", "configs:"] + entries + ["---", "", body, ""]).joined(separator: "\n")
    }

    /// The paths of a card are glob patterns.
    private static func escaped(_ path: String) -> String {
        path.map { "*?[".contains($0) ? "[\($0)]" : String($0) }.joined()
    }

    /// `datasets` refuses a split without rows.
    private var splits: [String] { zip(plan.splits, plan.rows).filter { !$1.isEmpty }.map(\.0) }

    /// The lines of the configuration that reads a folder with the finished splits.
    ///
    /// - Parameter prefix: The path from the card to that folder, with a final slash.
    func configuration(describing folder: String, prefix: String = "") throws(DatasetError) -> [String] {
        var files: [String] = []
        // `datasets` caches a folder under its name and this configuration, without looking at the files.
        var hash = SHA256()
        for split in splits {
            let name = "\(split).\(format.rawValue)"
            // `datasets` allows no hyphen in the name of a split.
            files += [
                "- split: " + YAMLNode.quoted(split.replacing("-", with: "_")),
                "  path: " + YAMLNode.inline(Self.escaped(prefix) + name),
            ]
            hash.update(data: Array("\(try DataFile.sha256(of: folder + "/" + name))  \(name)\n".utf8))
        }
        return ["description: sha256-\(hash.finalize().hexadecimal)", "data_files:"] + files + options
    }
}

extension YAMLNode {
    /// Like `inline`, but a text of digits stays a text.
    static func quoted(_ text: String) -> String { Int(text)?.description == text ? "\"\(text)\"" : inline(text) }

    static func quoted(_ texts: [String]) -> String { "[" + texts.map(quoted).joined(separator: ", ") + "]" }
}
