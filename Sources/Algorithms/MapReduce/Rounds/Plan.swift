internal import CBOR
internal import Glibc
internal import QuorumCore

/// The state of a distributed job between two rounds.
package struct Plan: Codable {
    private static let schema = "quorum.plan/1"
    /// The limit for parts and for buckets.
    package static let maxTasks = 1_000_000

    /// Random, so that the records of an earlier job on other data are never taken for this one's. A job that follows
    /// another has the name of the first, a dash and its own first round.
    let job: String
    /// The computation's options, encoded.
    private var options: [UInt8]
    let partCount: Int
    let requestedBuckets: Int?
    private let startedAt: Double

    package internal(set) var round = 0
    /// Nil once the job is done.
    package internal(set) var step: Step?
    package internal(set) var taskCount = 0
    /// The channels that this round's tasks read.
    var channels: [String] = []
    /// The summaries of earlier rounds, encoded.
    var results: [String: [UInt8]] = [:]
    /// For each channel that has been written, the number of records in each bucket.
    var recordCounts: [String: [Int]] = [:]
    /// The time from the start of the job to the last merge.
    package private(set) var seconds = 0.0

    /// - Parameter earlier: The last plan of the job whose rounds this one continues.
    init(options: some Encodable, partCount: Int, buckets: Int?, following earlier: Plan? = nil) throws {
        job =
            earlier.map { "\(Self.series(of: $0.job))-\($0.round)" }
            ?? withUnsafeBytes(of: UInt64.random(in: 0 ... .max)) { $0.hexadecimal }
        round = earlier?.round ?? 0
        self.options = try CBOR.encode(options)
        self.partCount = partCount
        requestedBuckets = buckets
        startedAt = Self.now
    }

    package init(readingFrom path: String) throws {
        let file = try FramedFile(path)
        guard let frame = try file.frame(at: 0), frame.header["schema"]?.text == Self.schema else {
            throw MapReduceError(.badRecords, path: path, "this is not a plan; write one with 'quorum mapreduce start'")
        }
        guard let version = frame.header["quorum_version"]?.text, version == QuorumVersion.current else {
            throw MapReduceError(
                .badRecords, path: path,
                "another version of Quorum wrote this plan; install version \(QuorumVersion.current) everywhere")
        }
        self = try file.decode(Plan.self, in: frame)
    }

    package func options<Options: Decodable>(as type: Options.Type) throws -> Options {
        try CBOR.decode(type, from: options)
    }

    /// The content of the plan's file.
    ///
    /// - Parameter labels: Further members of its first line.
    package func encoded(labels: [String: String] = [:]) throws -> [UInt8] {
        let content = try CBOR.encode(self)
        let header: [String: JSONTree] = [
            "schema": .string(Self.schema), "quorum_version": .string(QuorumVersion.current), "job": .string(job),
            "round": JSONTree(integer: round), "step": .string(step?.rawValue ?? "done"),
            "tasks": JSONTree(integer: taskCount), "channels": .array(channels.map { .string($0) }),
        ]
        return Frame.line(header.merging(labels.mapValues { .string($0) }) { own, _ in own }, content: content)
            + content
    }

    /// Whether a job is this one, or one of those that it follows or that follow it.
    func isInSeries(with other: String) -> Bool { Self.series(of: job) == Self.series(of: other) }

    /// Returns the plan without its options and with only some of its summaries.
    func keeping(results names: Set<String>) -> Plan {
        var plan = self
        plan.options = []
        plan.results = results.filter { names.contains($0.key) }
        return plan
    }

    private static func series(of job: String) -> Substring { job.prefix { $0 != "-" } }

    mutating func updateSeconds() { seconds = Self.now - startedAt }

    private static var now: Double {
        var time = timespec()
        clock_gettime(CLOCK_REALTIME, &time)
        return Double(time.tv_sec) + Double(time.tv_nsec) * 1e-9
    }
}
