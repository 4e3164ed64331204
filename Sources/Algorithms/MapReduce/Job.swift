internal import CBOR

/// Runs a computation over partitioned data, either in this process or as one task of many.
///
/// A computation is ordinary code that asks for summaries of the data:
///
///     let rows = try parts.reduce("rows") { $0.rowCount }.get()
///     let distinct = try parts.map(keys).shuffled("keys") { $0.hash }.reduce("distinct") { Set($0).count }.get()
///
/// In a local job there is one partition, a shuffle does nothing, and `get()` computes the summary at once.
///
/// In a distributed job, every task and every merge runs the computation from its start. `get()` returns the summaries
/// that earlier rounds have produced, and throws `Pending` for the others, which the next rounds then compute. So:
///
/// - The code outside the closures must be cheap, and must depend only on the options and on summaries.
/// - A name must stand for the same operation throughout a job. Operations of the same name are computed once.
package final class Job {
    /// The task that this process runs.
    struct Task {
        let number: Int
        let inbox: Inbox
    }

    private static let bytesPerBucket = 128 << 20
    /// Keys and sketches take about this much for every row, however short it is.
    private static let bytesPerRow = 256

    /// Nil in a local job.
    let plan: Plan?
    let task: Task?
    /// The number of reduce tasks.
    package private(set) var bucketCount: Int
    /// The summaries that the computation has asked for and that are not known yet, in order.
    private(set) var requests: [Operation] = []
    /// The values that `remember` has computed, encoded.
    private(set) var remembered: [String: [UInt8]] = [:]
    private var requestedNames: Set<String> = []
    private var values: [String: Any] = [:]

    /// Creates a local job.
    package convenience init() { self.init(plan: nil, task: nil) }

    init(plan: Plan?, task: Task?) {
        self.plan = plan
        self.task = task
        bucketCount = plan?.requestedBuckets ?? 1
    }

    package var isLocal: Bool { plan == nil }

    /// Chooses the number of buckets, unless the user has. Call it before the first shuffle.
    package func sizeBuckets(forBytes bytes: Int, rows: Int) {
        guard let plan, plan.requestedBuckets == nil else { return }
        bucketCount = min(Plan.maxTasks, (bytes + rows * Self.bytesPerRow) / Self.bytesPerBucket + 1)
    }

    /// The input of the map tasks.
    ///
    /// - Parameter read: Returns the part with the given number. A task calls it at most once.
    package func parts<Part>(_ read: @escaping (_ number: Int) throws -> Part) -> Partitioned<Part> {
        Partitioned(job: self, step: .map, inputs: []) { [number = task?.number ?? 0] in try read(number) }
    }

    /// Stores the result of `body` in the plan, so that later rounds skip it. A local job just calls `body`.
    package func remember<Value: Codable>(_ name: String, _ body: () throws -> Value) throws -> Value {
        guard !isLocal else { return try body() }
        if let value: Value = try known(name) { return value }
        let value = try body()
        remembered[name] = try CBOR.encode(value)
        store(value, as: name)
        return value
    }

    func request(_ operation: Operation) {
        guard let plan, plan.results[operation.name] == nil, requestedNames.insert(operation.name).inserted else {
            return
        }
        requests.append(operation)
    }

    /// Hands over the requests, so that the caller can release each one's data as soon as it has run.
    func takeRequests() -> [Operation] {
        defer { requests = [] }
        return requests
    }

    func known<Value: Decodable>(_ name: String) throws -> Value? {
        if let value = values[name] { return .some(value as! Value) }
        guard let bytes = plan?.results[name] else { return nil }
        let value = try CBOR.decode(Value.self, from: bytes)
        store(value, as: name)
        return value
    }

    /// The summaries and remembered values that the computation has read.
    var usedNames: Set<String> { Set(values.keys) }

    func store<Value>(_ value: Value, as name: String) { values[name] = value as Any }
}
