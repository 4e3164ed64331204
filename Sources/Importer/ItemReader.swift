internal import LabelStore

/// Reads a file's items in batches.
protocol ItemReader {
    /// Returns nil at the end.
    func next() throws(ImportError) -> [ImportedItem]?

    /// Returns the predictions for uploaded files that were read since the last call. `next` leaves them out.
    func takeSourcePredictions() -> [SourcePrediction]

    /// Describes the start of the file. Call it instead of `next`.
    func preview() throws(ImportError) -> ImportPreview

    /// The records and answers skipped so far.
    var leftOut: Omissions { get }

    /// The columns so far, if `ImportSettings.keepsTable` applies.
    var header: [HeaderColumn] { get }
}

extension ItemReader {
    func takeSourcePredictions() -> [SourcePrediction] { [] }

    var header: [HeaderColumn] { [] }
}
