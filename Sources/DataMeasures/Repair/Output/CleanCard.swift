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
    /// The arguments of the loader. Those for delimited files are pandas'.
    let options: [YAMLNode.Member]

    /// The option that declares the columns' types.
    static func features(_ columns: [(name: String, type: YAMLNode)]) -> YAMLNode.Member {
        ("features", fields(columns))
    }

    /// The names and types of columns, or of the members of a structure.
    static func fields(_ fields: [(name: String, type: YAMLNode)]) -> YAMLNode {
        .list(fields.map { .mapping([("name", .quoted($0.name)), ("dtype", $0.type)]) })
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

    /// A card with the settings of each configuration.
    static func text(configurations: [(name: String, settings: [YAMLNode.Member])], body: String) -> String {
        let entries = configurations.map { YAMLNode.mapping([("config_name", .quoted($0.name))] + $0.settings) }
        let header = YAMLNode.mapping([("configs", .list(entries))])
        return "---\n\(header.blockYAML)---\n\n\(body)\n"
    }

    /// The paths of a card are glob patterns.
    private static func escaped(_ path: String) -> String {
        path.map { "*?[".contains($0) ? "[\($0)]" : String($0) }.joined()
    }

    /// `datasets` refuses a split without rows.
    private var splits: [String] { zip(plan.splits, plan.rows).filter { !$1.isEmpty }.map(\.0) }

    /// The settings of the configuration that reads a folder with the finished splits.
    ///
    /// - Parameter prefix: The path from the card to that folder, with a final slash.
    func configuration(describing folder: String, prefix: String = "") throws(DatasetError) -> [YAMLNode.Member] {
        var files: [YAMLNode] = []
        // `datasets` caches a folder under its name and this configuration, without looking at the files.
        var hash = SHA256()
        for split in splits {
            let name = "\(split).\(format.rawValue)"
            // `datasets` allows no hyphen in the name of a split.
            let splitName = split.replacing("-", with: "_")
            files.append(.mapping([("split", .quoted(splitName)), ("path", .quoted(Self.escaped(prefix) + name))]))
            hash.update(data: Array("\(try DataFile.sha256(of: folder + "/" + name))  \(name)\n".utf8))
        }
        return [("description", .scalar("sha256-\(hash.finalize().hexadecimal)")), ("data_files", .list(files))]
            + options
    }
}
