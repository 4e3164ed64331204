import ArgumentParser
import CommandSupport
import DataGenerator

/// The options of `quorum generate` that choose a schema and change its settings.
struct SchemaOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("A schema in YAML or JSON.", valueName: "schema"))
    var path: String?

    @Option(
        help: ArgumentHelp(
            "Infer the schema from a table, a folder of splits or a quoted pattern.", valueName: "data"))
    var like: String?

    @Option(
        help: ArgumentHelp("Infer the schema from a split's file. Repeat it for more.", valueName: "name=file"))
    var likeSplit: [String] = []

    @Option(
        help: ArgumentHelp(
            "The total number of rows, or that of each split, as in train=900,test=100.", valueName: "n"))
    var rows: String?

    @Option(help: ArgumentHelp("The random seed (default: the schema's, or 0).", valueName: "n"))
    var seed: String?

    @Option(
        help: ArgumentHelp("The words for all texts: one per line, optionally with a count.", valueName: "file"))
    var vocabulary: String?

    @Option(help: ArgumentHelp("The fraction of each split that repeats another of its rows.", valueName: "rate"))
    var duplicates: String?

    @Option(help: ArgumentHelp("The same, with small changes.", valueName: "rate"))
    var nearDuplicates: String?

    @Option(help: ArgumentHelp("The fraction of each other split that is copied from train.", valueName: "rate"))
    var leaks: String?

    @Option(help: ArgumentHelp("The same, with small changes.", valueName: "rate"))
    var nearLeaks: String?

    @Option(help: ArgumentHelp("The fraction of each other split whose group is in train.", valueName: "rate"))
    var groupLeaks: String?

    @OptionGroup(title: "Reading the data of --like")
    var files: FileOptions

    func validate() throws {
        guard [path != nil, like != nil, !likeSplit.isEmpty].count(where: { $0 }) == 1 else {
            throw ValidationError("give either a schema, or data to imitate with --like or --like-split")
        }
        if let malformed = likeSplit.first(where: { !$0.dropFirst().dropLast().contains("=") }) {
            throw ValidationError("--like-split: '\(malformed)' is not a split and file; use the form train=a.csv")
        }
    }

    func document(threads: Int) throws -> SchemaDocument {
        var document: SchemaDocument
        if let path {
            document = try SchemaDocument(contentsOf: path)
        } else if let like {
            document = try SchemaDocument(like: like, options: files.tables, threads: threads)
        } else {
            document = try SchemaDocument(like: splits, options: files.tables, threads: threads)
        }
        if let rows { try document.setRows(rows, option: "--rows") }
        if let vocabulary { try document.setVocabulary(path: vocabulary, option: "--vocabulary") }
        let settings: [(option: String, keys: [String], value: String?)] = [
            ("--seed", ["seed"], seed),
            ("--duplicates", ["duplicates", "exact"], duplicates),
            ("--near-duplicates", ["duplicates", "near"], nearDuplicates),
            ("--leaks", ["leaks", "exact"], leaks),
            ("--near-leaks", ["leaks", "near"], nearLeaks),
            ("--group-leaks", ["leaks", "groups"], groupLeaks),
        ]
        for case (let option, let keys, let value?) in settings { document.set(keys, to: value, option: option) }
        return document
    }

    private var splits: [(split: String, paths: [String])] {
        var splits: [(split: String, paths: [String])] = []
        for item in likeSplit {
            let name = String(item.prefix { $0 != "=" })
            let path = String(item.dropFirst(name.count + 1))
            if let index = splits.firstIndex(where: { $0.split == name }) {
                splits[index].paths.append(path)
            } else {
                splits.append((name, [path]))
            }
        }
        return splits
    }
}
