import LabelStore
import QuorumCore

/// A larger share for a project's sample, and the number of tasks that it is expected to add.
struct SampleGrowth: Sendable {
    private static let minStep = 100
    /// A step is a multiple of this.
    private static let roundNumber = 50

    let share: Double
    let tasks: Int

    /// Fails if the sample is as large as it may be.
    ///
    /// - Parameter wanted: The number of tasks to add. Fewer are added if the maximum share allows no more.
    init?(of sample: LabeledSample, by wanted: Int) {
        // The hashes of the other tasks are spread evenly between the current share and 1.
        let others = sample.projectTasks - sample.excluded - sample.members.count { $0.state != .discarded }
        let current = sample.settings.share
        let tasksPerShare = Double(others) / (1 - current)
        tasks = min(wanted, Int(tasksPerShare * (RandomSample.maxShare - current)))
        guard tasks > 0 else { return nil }
        share = min(RandomSample.maxShare, current + Double(tasks) / tasksPerShare)
    }

    /// Returns a round number of labels that shortens an interval by about a third.
    static func step(after labels: Int) -> Int { max(minStep, labels * 3 / 2 / roundNumber * roundNumber) }
}
