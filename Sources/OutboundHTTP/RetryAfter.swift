import Foundation
package import QuorumCore

/// Parses the `Retry-After` header (RFC 9110, section 10.2.3).
package enum RetryAfter {
    /// The preferred date format, and the two obsolete ones that recipients must also accept (section 5.6.7).
    private static let dateFormats = [
        "EEE, dd MMM yyyy HH:mm:ss 'GMT'", "EEEE, dd-MMM-yy HH:mm:ss 'GMT'", "EEE MMM d HH:mm:ss yyyy",
    ]

    /// How long to wait from `now`, or nil if the text is neither a number of seconds nor a date.
    package static func delay(_ text: String, now: Timestamp) -> Duration? {
        if !text.isEmpty, text.utf8.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }) {
            return .seconds(Int32(text) ?? .max)
        }
        let formatter = DateFormatter()
        formatter.locale = Locale(identifier: "en_US_POSIX")
        formatter.timeZone = .gmt
        for format in dateFormats {
            formatter.dateFormat = format
            guard let date = formatter.date(from: text) else { continue }
            return .seconds(max(0, date.timeIntervalSince1970 - Double(now.milliseconds) / 1000))
        }
        return nil
    }
}
