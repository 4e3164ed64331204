import QuorumCore

/// Decides which text of a comparison a person sees first. People favour a position, and swapping evens that out.
enum PairSides {
    /// Whether `b` comes first. It is the same on every request, and true for about half of the people and tasks.
    static func areSwapped(in task: TaskID, for annotator: UserID) -> Bool {
        let seed = SplitMix64.mix(UInt64(truncatingIfNeeded: task.value)) ^ UInt64(truncatingIfNeeded: annotator.value)
        return SplitMix64.mix(seed) & 1 == 1
    }
}
