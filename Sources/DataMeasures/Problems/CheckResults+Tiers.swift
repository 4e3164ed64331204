internal import DatasetReader

extension [CheckResult] {
    /// The share of a split from which copies or duplicates are a defect even if no check fails.
    private static let defectShare = 0.01
    /// The same for copies that include paraphrases, of which a few occur by chance.
    private static let defectShareWithParaphrases = 0.05

    /// Returns the results as a report lists them: with the tiers of copies and duplicates, and with acceptances.
    ///
    /// Only together can the checks that compare rows tell how many rows have a copy.
    func judged(in data: some MeasurementContext, copiedRows: CopiedRows) -> [CheckResult] {
        var results = self
        for group in alarmGroups(in: data) where group.family != .drift {
            let comparesRows = !group.members[0].check.traits.isDisjoint(with: [.findsCopies, .findsDuplicates])
            guard comparesRows else { continue }
            // Findings that form no family, such as those about transcripts, are judged one by one.
            let parts = group.family == nil ? group.members.map { FindingGroup(family: nil, members: [$0]) } : [group]
            for part in parts {
                let tier = Self.tier(of: part, copiedRows, training: data.outline.splits[data.trainingSplit].name)
                for member in part.members { results[member].tier = tier }
            }
        }
        if data.settings.checks != nil, data.settings.promotesChecks {
            for index in results.indices { results[index].promote() }
        }
        return results.accepting(data.settings.acceptances, in: data, copiedRows: copiedRows)
    }

    private static func tier(of group: FindingGroup, _ copiedRows: CopiedRows, training: String) -> Tier {
        guard group.verdict < .fail else { return .defect }
        /// The share of the split that the checks with such a likeness have found.
        func share(where isCounted: (Likeness) -> Bool) -> Double {
            let members = group.members.filter { $0.finding.size.isInRows && $0.check.likeness.map(isCounted) == true }
            let copies = FindingGroup.copies(among: members, copiedRows)
            guard let total = copies.first?.member.finding.size.total else { return 0 }
            return Double(copies.reduce(0) { $0 + $1.rows }) / Double(Swift.max(1, total))
        }
        let first = group.members[0]
        let isDefect =
            first.check.traits.contains(.findsDuplicates)
            ? first.finding.splits == [training] && share(where: \.isExact) >= defectShare
            : share { $0 != .reworded } >= defectShare || share { _ in true } >= defectShareWithParaphrases
        return isDefect ? .defect : .observation
    }
}
