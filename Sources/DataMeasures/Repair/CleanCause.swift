/// Why cleaning drops or moves a row.
enum CleanCause {
    case duplicate, together, related, contaminated, unlabeled, labeled, outOfPeriod
    /// A duplicate whose sentences differ from those of the kept row in case or spaces.
    case foldedDuplicate
    /// With the checks or rules that flag it, in words.
    case flagged(String)

    /// The closest of the public reasons.
    var reason: CleanPlan.Change.Reason {
        switch self {
        case .duplicate, .foldedDuplicate: .duplicate
        case .together: .together
        case .related, .contaminated, .unlabeled, .labeled, .outOfPeriod, .flagged: .related
        }
    }

    var explanation: String {
        switch self {
        case .duplicate, .together, .related: reason.rawValue
        case .foldedDuplicate: "the same row is kept elsewhere, apart from case and spaces in its sentences"
        case .flagged(let explanation): explanation
        case .contaminated: "it holds an item of the reference"
        case .unlabeled: "it belongs together with training rows but has no label"
        case .labeled: "it belongs together with rows of a split without labels"
        case .outOfPeriod: "its time, or that of the rows that it belongs together with, is in another split's period"
        }
    }
}
