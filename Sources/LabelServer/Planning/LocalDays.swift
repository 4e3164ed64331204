import Foundation
import LabelServices
import QuorumCore

/// Divides time into the calendar days of a time zone. Days are numbered from 1 January 1970.
struct LocalDays: Sendable {
    static let millisecondsPerDay: Int64 = 86_400_000

    private let zone: TimeZone

    /// - Parameter name: An IANA name, or nil for UTC.
    /// - Throws: `DomainError` for an unknown name.
    init(timeZone name: String?) throws {
        guard let zone = name.map({ $0.utf8.count <= 64 ? TimeZone(identifier: $0) : nil }) ?? .gmt else {
            throw DomainError.invalid("time_zone", "The time zone is unknown; give a name such as Europe/Berlin.")
        }
        self.zone = zone
    }

    func day(of time: Timestamp) -> Int64 { (time.milliseconds + offset(at: time)) / Self.millisecondsPerDay }

    func start(of day: Int64) -> Timestamp {
        let midnight = day * Self.millisecondsPerDay
        // The clocks may change between midnight in UTC and local midnight, so the first guess is corrected.
        let guess = Timestamp(milliseconds: midnight - offset(at: Timestamp(milliseconds: midnight)))
        let corrected = Timestamp(milliseconds: midnight - offset(at: guess))
        // Where the clocks skip midnight, the day starts at the later of the two.
        return self.day(of: corrected) == day ? corrected : guess
    }

    private func offset(at time: Timestamp) -> Int64 {
        Int64(zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(time.milliseconds) / 1000))) * 1000
    }
}

/// A day without a time, such as `2026-12-28`.
struct CalendarDate: RawRepresentable, Codable, Sendable, CustomSchema {
    static let schema = JSONSchema.string(format: "date")
    static let placeholder = CalendarDate(rawValue: "")

    let rawValue: String
}

extension CalendarDate {
    /// - Parameter day: Days since 1 January 1970.
    init(day: Int64) {
        self.init(rawValue: String(Timestamp(milliseconds: day * LocalDays.millisecondsPerDay).iso8601.prefix(10)))
    }
}
