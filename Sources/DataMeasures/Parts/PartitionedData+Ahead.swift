internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Work that a distributed job starts before it knows that it is needed, so that it shares the rounds of other work.
extension PartitionedData {
    /// Texts of this mean length are nearly always sentences.
    private static let likelyProseBytes = 48

    /// Asks for the summaries of `work` without waiting for them. One machine does nothing.
    func startEarly<Value>(_ work: () throws -> Value) throws {
        guard !parts.job.isLocal else { return }
        do { _ = try work() } catch is Pending {}
    }

    /// Runs a check that needs prose, or skips it. On long texts it starts while the sample that decides is drawn.
    func ifProse(_ measure: (PartitionedData) throws -> CheckOutcome) throws -> CheckOutcome {
        do {
            if let outcome = try outcomeWithoutProse() { return outcome }
        } catch let pending as Pending {
            if try meanBytes(of: [roles.text!.column]) >= Self.likelyProseBytes { try startEarly { try measure(self) } }
            throw pending
        }
        return try measure(self)
    }

    /// The mean size of a row's texts in some columns, rounded down.
    func meanBytes(of columns: [String]) throws -> Int {
        try parts.reduce("text_bytes\(columns)") { part in
            columns.flatMap(part.columns(named:)).reduce(0) { $0 + $1.asText().byteCount }
        }.get() / max(1, rowCount)
    }
}
