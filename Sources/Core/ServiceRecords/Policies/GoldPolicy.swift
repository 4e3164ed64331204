package import QuorumCore

/// How annotators are tested with gold tasks, whose correct answers are known.
package struct GoldPolicy: Sendable, Hashable {
    /// A policy that serves no gold tasks.
    package static let none = GoldPolicy()

    /// The fraction of each annotator's tasks that are gold, 0...1.
    package let rate: Double
    /// Whether annotators are shown the correct answer afterwards.
    package let givesFeedback: Bool
    /// The gold accuracy, 0...1, below which an annotator is paused, or nil to pause no one.
    package let minAccuracy: Double?
    /// The number of gold answers needed before `minAccuracy` applies.
    package let minAnswers: Int

    package init(
        rate: Double = 0, givesFeedback: Bool = false, minAccuracy: Double? = nil, minAnswers: Int = 10
    ) {
        self.rate = rate
        self.givesFeedback = givesFeedback
        self.minAccuracy = minAccuracy
        self.minAnswers = minAnswers
    }

    /// Decides at random whether an annotator's next task is gold.
    package func draws(_ sampler: inout GoldSampler) -> Bool { sampler.generator.unit() < rate }
}

/// The random source that decides whether an annotator's next task is gold, and which gold task it is.
///
/// It is seeded from a project secret, the annotator, and the number of tasks served to them.
package struct GoldSampler: Sendable {
    fileprivate var generator: SplitMix64

    /// - Parameter secret: 64 random bits. Anyone who knew them could tell gold tasks from the others.
    package init(secret: Int64, person: UserID, served: Int64) {
        let counter = UInt64(bitPattern: person.value) << 32 ^ UInt64(bitPattern: served)
        generator = SplitMix64(seed: UInt64(bitPattern: secret) ^ SplitMix64.mix(counter))
    }

    /// Returns a random position at which to start searching for a gold task.
    package mutating func position(in range: ClosedRange<Int64>) -> Int64 { .random(in: range, using: &generator) }
}
