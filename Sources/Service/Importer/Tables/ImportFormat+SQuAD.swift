internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension ImportFormat {
    /// SQuAD's own file, in which articles hold paragraphs and those hold questions. Each question is a row.
    static let squad = ImportFormat(name: "squad", title: "SQuAD's questions") { input, _ in
        input.firstRows.map { SQuADFile.wasFlattened(SQuADFile.flattened($0)) } == true
    } open: { input, context in
        let articles = try TableReader.read(input.path, options: context.settings.tables, threads: 1)
        return TableItemReader(SQuADFile.flattened(articles), named: "squad", input, context)
    }
}
