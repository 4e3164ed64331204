internal import DatasetReader

/// What is compared in a search for near duplicates. The raw value starts the names of the search's operations.
enum SimilarityScope: String {
    /// A similar input in another split is a leak, whatever its target.
    case inputs = "similar"
    /// Within a split, a prompt may have several responses.
    case examples = "similar_examples"
}

extension MeasurementContext {
    /// The scope in which rows of one split are redundant.
    var duplicateScope: SimilarityScope { schema.comparesTargets ? .examples : .inputs }
}
