/// The problems that several checks find by different methods. Each has an id that `accept` takes like a check's.
enum ProblemFamily: String, CaseIterable, Sendable {
    case copies = "leakage.copies"
    case duplicates = "duplicates.rows"
    case drift = "drift.splits"

    /// Nil if the finding is a problem of its check alone.
    ///
    /// - Parameter splits: The dataset's splits, which do not include a reference.
    init?(of finding: Finding, by check: CheckResult, splits: [String]) {
        let isBetweenSplits = finding.size.isInRows && finding.splits.allSatisfy(splits.contains)
        if check.traits.contains(.findsCopies), isBetweenSplits, finding.splits.count == 2 {
            self = .copies
        } else if check.traits.contains(.findsDuplicates), isBetweenSplits, finding.splits.count == 1 {
            self = .duplicates
        } else if check.traits.contains(.findsDrift) {
            self = .drift
        } else {
            return nil
        }
    }
}

/// How a copy resembles its original.
enum Likeness: Sendable {
    case identical, sameInput, samePair, edited, close, reworded, sameSound, alteredImage

    /// Such as `71 seem to be reworded`.
    func phrase(rows: Int) -> String {
        let words: (one: String, many: String, rest: String) =
            switch self {
            case .identical: ("is", "are", "identical")
            case .sameInput: ("has", "have", "the same input")
            case .samePair: ("has", "have", "the same user and item")
            case .edited: ("has", "have", "the same text or nearly so")
            case .close: ("is", "are", "much closer than chance allows")
            case .reworded: ("seems", "seem", "to be reworded")
            case .sameSound: ("has", "have", "the same sound")
            case .alteredImage: ("shows", "show", "an altered image")
            }
        return "\(Wording.count(rows)) \(rows == 1 ? words.one : words.many) \(words.rest)"
    }
}
