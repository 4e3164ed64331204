internal import QuorumCore

/// The problems that several checks find by different methods. Wherever an id is taken, theirs stands for those checks.
enum ProblemFamily: String, CaseIterable, Sendable {
    case copies = "leakage.copies"
    case duplicates = "duplicates.rows"
    case drift = "drift.splits"

    /// The trait of the family's checks.
    var trait: CheckTrait {
        switch self {
        case .copies: .findsCopies
        case .duplicates: .findsDuplicates
        case .drift: .findsDrift
        }
    }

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

    /// Whether nothing that a model gets tells the copy from its original.
    var isExact: Bool {
        switch self {
        case .identical, .sameInput, .sameSound: true
        case .samePair, .edited, .close, .reworded, .alteredImage: false
        }
    }

    /// Such as `71 seem to be reworded`.
    func phrase(rows: Int) -> Message {
        switch self {
        case .identical: "\(count: rows) \(rows == 1 ? "is" : "are") identical"
        case .sameInput: "\(count: rows) \(rows == 1 ? "is" : "are") copied exactly"
        case .samePair: "\(count: rows) \(rows == 1 ? "has" : "have") the same user and item"
        case .edited: "\(count: rows) \(rows == 1 ? "is" : "are") copied with small changes"
        case .close: "\(count: rows) \(rows == 1 ? "has" : "have") a close twin"
        case .reworded: "\(count: rows) \(rows == 1 ? "seems" : "seem") to be reworded"
        case .sameSound: "\(count: rows) \(rows == 1 ? "has" : "have") the same sound"
        case .alteredImage: "\(count: rows) \(rows == 1 ? "shows" : "show") an altered image"
        }
    }
}
