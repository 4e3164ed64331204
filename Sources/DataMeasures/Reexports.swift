// Clients that measure datasets also read them, so `DatasetReader` is re-exported.
@_exported public import DatasetReader

@_exported public import struct Statistics.ProportionInterval
@_exported public import struct TextSimilarity.SimilarTexts

/// The dataset to measure.
public typealias MeasureInput = Dataset
/// An error that prevents measuring a dataset.
public typealias MeasureError = DatasetError
/// Reads a dataset from files.
public typealias DataFiles = DatasetFiles
