import Foundation
package import QuorumCore

/// When to repeat a request that failed.
package struct HTTPRetry: Sendable {
    package enum Decision {
        case finish
        /// Try again after the given time, or else as scheduled.
        case retry(after: Duration? = nil)
    }

    /// The preferred date format, and the two obsolete ones that recipients must also accept (RFC 9110, 5.6.7).
    private static let dateFormats = [
        "EEE, dd MMM yyyy HH:mm:ss 'GMT'", "EEEE, dd-MMM-yy HH:mm:ss 'GMT'", "EEE MMM d HH:mm:ss yyyy",
    ]

    private let delays: [Duration]
    private let jitter: ClosedRange<Double>

    /// - Parameters:
    ///   - delays: The wait before each retry.
    ///   - jitter: The range of a random factor for each wait, which keeps clients from retrying in step.
    package init(delays: [Duration], jitter: ClosedRange<Double>) {
        self.delays = delays
        self.jitter = jitter
    }

    /// The wait after this many retries. Beyond the schedule, it stays at the last one.
    package func delay(after retries: Int) -> Duration {
        delays[min(retries, delays.count - 1)] * Double.random(in: jitter)
    }

    /// Repeats `attempt` until `decide` accepts its result or the schedule ends.
    package func run<Value>(
        _ attempt: () async throws -> Value, decide: (Result<Value, any Error>) -> Decision
    ) async throws -> Value {
        for retries in delays.indices {
            let result: Result<Value, any Error>
            do { result = .success(try await attempt()) } catch { result = .failure(error) }
            guard case .retry(let requested) = decide(result) else { return try result.get() }
            try await Task.sleep(for: requested ?? delay(after: retries))
        }
        return try await attempt()
    }

    /// The wait that a `Retry-After` header asks for (RFC 9110, section 10.2.3), or nil if the text is neither a number
    /// of seconds nor a date.
    package static func requestedDelay(_ text: String, now: Timestamp? = nil) -> Duration? {
        if !text.isEmpty, text.utf8.allSatisfy({ $0.isASCIIDigit }) {
            return .seconds(Int32(text) ?? .max)
        }
        let now = now.map { Double($0.milliseconds) / 1000 } ?? Date.now.timeIntervalSince1970
        let formatter = DateFormatter()
        formatter.locale = Locale(identifier: "en_US_POSIX")
        formatter.timeZone = .gmt
        for format in dateFormats {
            formatter.dateFormat = format
            guard let date = formatter.date(from: text) else { continue }
            return .seconds(max(0, date.timeIntervalSince1970 - now))
        }
        return nil
    }
}
