import LabelServices
import LabelStore
import QuorumCore

/// A reason to look at somebody's work.
struct Concern: Codable, Sendable, NamedSchema {
    static let schemaName = "Concern"

    enum Code: String, Codable, Sendable, CaseIterable {
        case paused
        case failsGold = "fails_gold"
        case lowAgreement = "low_agreement"
        case fasterThanRecording = "faster_than_recording"
        case fasterThanOthers = "faster_than_others"
        case stopped
    }

    struct Range: Codable, Sendable {
        /// The lowest value.
        let low: Double
        /// The highest value.
        let high: Double
    }

    /// What stands out.
    let code: Code
    /// The share of matching answers, or the median seconds per answer. Absent for `paused` and `stopped`.
    var value: Double?
    /// The number of answers behind `value`.
    var answers: Int?
    /// The lowest and the highest `value` of the people without this concern. Absent if there are none to compare.
    var others: Range?
    /// When they were paused, or when they last answered.
    var since: DateTime?
}
