/// A row that a finding is about.
struct FlaggedRow {
    /// Why rows are flagged. It is a class so that millions of rows can share one.
    final class Reason {
        let kind: String
        let column: String?
        /// The split that the row was compared with.
        let otherSplit: String?
        let suggestedLabel: String?

        init(_ kind: String, column: String? = nil, otherSplit: String? = nil, suggestedLabel: String? = nil) {
            self.kind = kind
            self.column = column
            self.otherSplit = otherSplit
            self.suggestedLabel = suggestedLabel
        }
    }

    /// Identifies rows that belong together, such as the copies of one row.
    struct Group: Hashable {
        private let id: Int32
        private let scope: Int32

        /// - Parameter scope: Separates groups that are numbered independently, such as those of different splits.
        init(_ id: Int32, scope: Int = 0) {
            self.id = id
            self.scope = Int32(scope)
        }
    }

    let split: Int
    let row: Int
    let reason: Reason
    var group: Group?
    /// Whether this is one of the rows to drop in order to resolve the finding.
    var isSurplus = true
    var score: Double?
    /// For a surplus near duplicate, the row of the same split that resembles it directly and is not surplus.
    var keptRow: Int32?
}

extension [FlaggedRow] {
    /// Returns the rows with the first of each group marked as not surplus.
    func keepingFirstOfEachGroup() -> Self {
        var seen: Set<FlaggedRow.Group> = []
        return map { flagged in
            var flagged = flagged
            if let group = flagged.group, seen.insert(group).inserted { flagged.isSurplus = false }
            return flagged
        }
    }
}
