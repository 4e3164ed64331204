import Consensus
import LabelStore
import QuorumCore
import Statistics

/// A bounded random sample of how long the answers to tasks took.
struct AnswerTimes: Sendable {
    private struct TimedTask {
        let hash: UInt64
        let seconds: [Double]
        /// The seconds of audio, or 1 for a text.
        let length: Double
    }

    /// The mean time that answers took per second of audio, or per text.
    struct Pace {
        let tasks: Int
        let answers: Int
        /// The mean time of an answer, whatever its task's length.
        let meanSeconds: Double?
        let estimate: QualityJSON.Estimate
    }

    /// An answer that took longer than this was interrupted.
    struct BreakLimit {
        private static let factor = 10.0

        private let seconds: Double
        private let pace: Double

        /// Both groups get the slower one's limit, so that neither loses answers for being slow.
        init(_ groups: AnswerTimes...) {
            seconds = Self.factor * (groups.compactMap { $0.tasks.flatMap(\.seconds).median }.max() ?? 0)
            let paces = groups.map { $0.tasks.flatMap { task in task.seconds.map { $0 / task.length } } }
            pace = Self.factor * (paces.compactMap(\.median).max() ?? 0)
        }

        fileprivate func seconds(forLength length: Double) -> Double { max(seconds, pace * length) }
    }

    /// With fewer tasks, the mean of such a skewed distribution has no reliable interval.
    static let minTasks = 10
    private static let maxTasks = 20_000

    private var tasks: [TimedTask] = []
    private var maxHash = UInt64.max

    var hasEnoughTasks: Bool { tasks.count >= Self.minTasks }

    mutating func add(_ answers: [PredictedTask.Answer], to task: PredictedTask) {
        let hash = SplitMix64.mix(UInt64(bitPattern: task.id.value))
        let seconds = answers.filter { !$0.isSecondAttempt }.compactMap {
            AnswerTimer.seconds(from: $0.assignedAt, to: $0.submittedAt, previousSubmission: $0.previousSubmission)
        }
        let length = task.audioSeconds ?? 1
        guard hash <= maxHash, !seconds.isEmpty, length > 0 else { return }
        tasks.append(TimedTask(hash: hash, seconds: seconds, length: length))
        guard tasks.count > Self.maxTasks else { return }
        maxHash /= 2
        tasks.removeAll { [maxHash] in $0.hash > maxHash }
    }

    /// A mean rather than a median, because the few drafts that need much work are part of the cost.
    ///
    /// The interval is that of a ratio estimator with Student's t. Its sampling unit is the task, as in the holdout.
    func pace(within limit: BreakLimit) -> Pace {
        var totals: [(seconds: Double, length: Double)] = []
        var answers = 0
        for task in tasks {
            let times = task.seconds.filter { $0 <= limit.seconds(forLength: task.length) }
            guard !times.isEmpty else { continue }
            totals.append((times.reduce(0, +), task.length * Double(times.count)))
            answers += times.count
        }
        guard answers > 0 else { return Pace(tasks: 0, answers: 0, meanSeconds: nil, estimate: .unknown) }
        let seconds = totals.reduce(0) { $0 + $1.seconds }
        let length = totals.reduce(0) { $0 + $1.length }
        let ratio = seconds / length
        var interval: (low: Double, high: Double)?
        if totals.count >= Self.minTasks {
            let count = Double(totals.count)
            let squares = totals.map { $0.seconds - ratio * $0.length }.reduce(0) { $0 + $1 * $1 }
            let margin = Self.t95(freedom: count - 1) * (count / (count - 1) * squares).squareRoot() / length
            interval = (max(0, ratio - margin), ratio + margin)
        }
        return Pace(
            tasks: totals.count, answers: answers, meanSeconds: seconds / Double(answers),
            estimate: .init(ratio, interval))
    }

    /// The 0.975 quantile of Student's t distribution.
    private static func t95(freedom: Double) -> Double {
        (freedom * (1 / IncompleteBeta.inverse(freedom / 2, 0.5, 0.05) - 1)).squareRoot()
    }
}
