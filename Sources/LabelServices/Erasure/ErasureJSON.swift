package import LabelStore

/// The counts of what an erasure removed, or would remove.
package struct ErasureJSON: Codable, Sendable {
    /// False for a preview.
    let erased: Bool
    let sources: Int
    let chunks: Int
    let answers: Int
    let predictions: Int
    /// Examples in frozen versions.
    let examples: Int

    package init(_ erasure: DataErasure) {
        erased = erasure.id != nil
        sources = erasure.sources
        chunks = erasure.chunks
        answers = erasure.answers
        predictions = erasure.predictions
        examples = erasure.examples
    }
}
