public import ArgumentParser
import Importer
import ModelClient
public import QuorumCore

/// Options for reading the inputs of `quorum predict`. The columns are those of `quorum import`.
struct PredictionInputOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Language of the inputs, such as en or pt-BR.", valueName: "tag"))
    var language: String?

    @Option(help: "Only this split of the version.")
    var split: Split?

    @Option(help: ArgumentHelp("Column with the item's external id (default: id).", valueName: "column"))
    var id: String?

    @Option(help: ArgumentHelp("Column with the text (default: text).", valueName: "column"))
    var text: String?

    @Option(help: ArgumentHelp("Column with the first text of a pair (default: a).", valueName: "column"))
    var a: String?

    @Option(help: ArgumentHelp("Column with the second text of a pair (default: b).", valueName: "column"))
    var b: String?

    @Option(help: ArgumentHelp("Use no column for this role, such as id; may be repeated.", valueName: "role"))
    var ignore: [ImportRole] = []

    @OptionGroup var files: FileOptions

    func table(_ path: String, for question: ModelQuestion) throws -> ItemTable {
        var columns = ImportColumns()
        if let id { columns.id = id }
        if let text { columns.text = text }
        if let a { columns.a = a }
        if let b { columns.b = b }
        columns.ignored = Set(ignore)
        return try ItemTable(path, form: question.form, columns: columns, tables: files.tables)
    }
}

extension Split: ExpressibleByArgument {}
