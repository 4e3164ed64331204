public import DatasetReader
internal import DurableFiles
internal import Foundation
internal import QuorumCore
internal import TableIO

extension CleanPlan {
    /// Atomically creates a folder with the cleaned splits and `changes.csv`, which explains each dropped or moved row.
    ///
    /// CSV and TSV input is written as CSV, and everything else as Parquet, with the types that came in. The records
    /// of CSV files are copied as they are, if `load_dataset` can be told how to read them. Recordings and pictures
    /// are not copied; their paths become relative to the new folder.
    ///
    /// - Parameter folder: A folder that is empty or does not exist.
    public func write(_ input: Dataset, to folder: String) throws(DatasetError) {
        _ = try write(input, to: folder, inInputFormat: false)
    }

    /// - Parameters:
    ///   - inInputFormat: Whether to write JSON, TSV and CoNLL input as such.
    ///   - withCard: Whether the folder is for `load_dataset`. If so, it gets a README.md if it needs one, and records
    ///     that `load_dataset` would misread are written anew.
    /// - Returns: Notes on what could not be written as it came in.
    package func write(_ input: Dataset, to folder: String, inInputFormat: Bool, withCard: Bool = true)
        throws(DatasetError) -> [String]
    {
        try writeFolder(input, to: folder, inInputFormat: inInputFormat, withCard: withCard).notes
    }

    /// - Returns: The notes, and the card that describes the folder.
    func writeFolder(_ input: Dataset, to folder: String, inInputFormat: Bool, withCard: Bool)
        throws(DatasetError) -> (notes: [String], card: CleanCard)
    {
        let own = CleanFormat(of: input, byContent: true)
        let isNamedDelimited = CleanFormat(of: input, byContent: false)?.isDelimited == true
        let format = inInputFormat ? own ?? .parquet : isNamedDelimited ? .csv : .parquet
        var notes: Set<String> = []
        if let own, own != format {
            let loss = own == .conll ? ", with only its tokens and tags" : ""
            notes = [
                "\(own.title) was converted to \(format.title)\(loss); \(option: .cleanFormat, "input") keeps the records as they are"
            ]
        } else if own == nil, inInputFormat || input.splits.contains(where: TypedColumns.lacksTypes) {
            notes = ["the input's format cannot be written, so this is Parquet"]
        }
        let movesRows = rows.indices.contains { output in rows[output].contains { $0.split != output } }
        if let column = input.roles.split?.column, movesRows {
            notes.insert("the rows that were moved keep their old value of '\(column)'; go by the files instead")
        }
        if let name = splits.first(where: { !SplitName.isFileName($0) }) {
            throw DatasetError("bad_split", folder, "split '\(name)' is not a valid file name; rename it")
        }
        do {
            let staged = try StagedFolder(for: folder)
            var writer = SplitWriter(self, input, as: format, in: staged, isForLoader: withCard)
            try writer.write(from: own)
            notes.formUnion(writer.notes)
            let card = CleanCard(plan: self, format: format, options: writer.loaderOptions)
            if withCard, let text = try card.text(describing: staged.path) {
                try Data(text.utf8).write(to: URL(filePath: staged.path + "/README.md"))
            }
            try CSVFile.write(ChangeLog.table(of: self, input), to: "\(staged.path)/changes.csv")
            try staged.publish()
            return (notes.sorted(), card)
        } catch let error as FileError {
            throw DatasetError(error)
        } catch let error as TableError {
            throw DatasetError(error.code.rawValue, error.path, error.reason, isDiskFull: error.isDiskFull)
        } catch let error as DatasetError {
            throw error
        } catch {
            throw DatasetError(
                "unwritable", folder, "cannot be written: \(error)", isDiskFull: SystemError.isDiskFull(error))
        }
    }
}
