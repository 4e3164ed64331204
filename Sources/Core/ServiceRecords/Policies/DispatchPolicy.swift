package import QuorumCore

/// How a project's tasks are served. Tasks that are already in progress always come first.
package struct DispatchPolicy: Sendable, Hashable {
    /// The order in which new tasks are started.
    package enum Order: String, Sendable, Codable, CaseIterable {
        /// Upload order, with the chunks of each source in sequence.
        case sequential
        /// A seeded shuffle that is the same for all annotators.
        case random
        /// Highest prediction entropy first. Tasks without a prediction come last, in upload order.
        case entropy
        /// Smallest margin between the top two scores first. Tasks without a prediction come last, in upload order.
        case margin

        /// Whether the order depends on model predictions.
        package var isByPrediction: Bool { self == .entropy || self == .margin }
    }

    package let order: Order
    /// The seed of the `random` order.
    package let seed: UInt64
    /// Whether annotators may label sources that they uploaded themselves.
    package let servesOwnUploads: Bool
    /// Whether answers are prefilled with the model's prediction.
    package let showsPredictions: Bool
    /// The share of tasks that are served without their prediction, for comparison. From 0 to 1. In a project
    /// with a random sample, those are its tasks.
    package var holdout = 0.0

    package static let `default` = DispatchPolicy()

    package init(
        order: Order = .sequential, seed: UInt64 = 0, servesOwnUploads: Bool = true, showsPredictions: Bool = false
    ) {
        self.order = order
        self.seed = seed
        self.servesOwnUploads = servesOwnUploads
        self.showsPredictions = showsPredictions
    }

    /// Returns the non-negative sort key of an unstarted task. Lower keys are served first.
    ///
    /// - Parameter source: The ID of the task's source.
    /// - Parameter ordinal: The zero-based index of its chunk in the source.
    package func position(source: Int64, ordinal: Int) -> Int64 {
        position(source: source, ordinal: ordinal, shufflesUnpredicted: false)
    }

    /// - Parameter shufflesUnpredicted: Whether an order by prediction is random for the tasks that have none, so that a
    ///   model's first labels are not all from the start of a file.
    package func position(source: Int64, ordinal: Int, shufflesUnpredicted: Bool) -> Int64 {
        // The low 24 bits hold the chunk's index.
        let uploadPosition = source << 24 + Int64(ordinal)
        let shuffled = Int64(SplitMix64.mix(seed ^ SplitMix64.mix(UInt64(bitPattern: uploadPosition))) >> 1)
        switch order {
        case .sequential: return uploadPosition
        case .random: return shuffled
        case .entropy, .margin: return Self.noPredictionBit | (shufflesUnpredicted ? shuffled : uploadPosition)
        }
    }

    /// Returns the sort key of a task that has a prediction, or nil if the order ignores predictions.
    package func position(_ uncertainty: PredictionUncertainty) -> Int64? {
        switch order {
        case .sequential, .random: nil
        case .entropy: Int64((1 - uncertainty.entropy) * Self.uncertaintyScale)
        case .margin: Int64((1 - uncertainty.margin) * Self.uncertaintyScale)
        }
    }

    /// Sorts after every key derived from uncertainty.
    private static let noPredictionBit: Int64 = 1 << 62
    private static let uncertaintyScale = Double(1 << 52)
}
