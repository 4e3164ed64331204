internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension CleanPlan {
    /// Warns of each split that keeps rows which the checks count as copies of rows of a preserved split.
    func warnings(ofCopiesIn whole: MeasuredData, _ rules: CleanRules) -> [String] {
        guard rules.isPreserved.contains(true), !whole.roles.textIsAnswer,
            let scopes = rules.suspectedCopies.first?.scopes(rules)
        else { return [] }
        let relations = rules.suspectedCopies.map { $0.codes(in: whole) }
        return splits.indices.filter { rules.isPreserved[$0] }.flatMap { kept -> [String] in
            let keptCodes = relations.map { Set($0[kept]) }
            return splits.indices.compactMap { split in
                guard !rules.isPreserved[split], scopes[split].contains(where: scopes[kept].contains) else {
                    return nil
                }
                let count = rows[split].count { source in
                    zip(relations, keptCodes).contains { $1.contains($0[source.split][source.row]) }
                }
                guard count > 0 else { return nil }
                let warning: Message =
                    "kept \(Wording.count(count, "row")) of \(splits[split]) that the report also finds in \(splits[kept]), because cells differ as stored; to drop them, add \(option: .drop, ExactOverlap().id)"
                return warning.text
            }
        }
    }

    /// Says how many dropped duplicates have an identifier of their own, if the identifier is only a guess.
    func note(onIdentifierOf whole: MeasuredData) -> String? {
        guard let identifier = whole.roles.id, identifier.choice != .given, whole.hasColumn(identifier.column) else {
            return nil
        }
        let duplicates = changes.filter { $0.reason == .duplicate }
        guard !duplicates.isEmpty else { return nil }
        let codes = whole.rowGroups(by: [identifier.column], normalised: false).groupOfRow
        let count = duplicates.count { change in
            change.kept.map { codes[$0.split][$0.row] != codes[change.split][change.row] } ?? false
        }
        guard count > 0 else { return nil }
        let note: Message =
            "\(Wording.count(count)) of the dropped rows \(count == 1 ? "differs" : "differ") from a kept row in '\(identifier.column)', which was taken for an identifier; if it is data, pass \(option: .id, "none")"
        return note.text
    }
}
