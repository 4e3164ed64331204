internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// Finds out what the repair that a report offers would really do, so that the report promises no more than that.
struct RepairTrial {
    private let data: PartitionedData
    private let whole: MeasuredData
    private let rules: CleanRules

    /// Lowers the `repair` of each result that cleaning would not remove completely.
    ///
    /// - Parameter accepted: The same results with the user's acceptances applied.
    static func correct(_ results: inout [CheckResult], accepted: [CheckResult], on data: PartitionedData) {
        // Only a leak can cost a split so many rows that cleaning refuses, and only a whole plan tells.
        let hasLeak = results.contains { $0.verdict > .pass && $0.id.hasPrefix("leakage.") }
        let hasDuplicates = results.contains { $0.id == ExactDuplicates().id && $0.repair != .leaves }
        guard hasDuplicates || hasLeak && results.contains(where: { $0.repair != .leaves }) else { return }
        let trial = try? RepairTrial(data, accepted: AcceptedFindings(accepted))
        let needsJoining = results.contains { $0.repair != .leaves && $0.traits.contains(.repairedByJoining) }
        let canJoin = needsJoining && trial?.succeeds(joiningSimilar: true) == true
        let canClean = canJoin || trial != nil && (!hasLeak || trial!.succeeds(joiningSimilar: false))
        for (index, result) in results.enumerated() where result.repair != .leaves {
            let isPossible = result.traits.contains(.repairedByJoining) ? canJoin : canClean
            results[index].repair = isPossible ? trial!.effect(on: result) : .leaves
        }
    }

    private init(_ data: PartitionedData, accepted: AcceptedFindings) throws {
        self.data = data
        whole = try data.parts.whole!
        rules = try CleanRules(
            data, options: CleanOptions(keptSplits: data.heldOutSplits, divides: false), accepted: accepted)
    }

    private func succeeds(joiningSimilar: Bool) -> Bool {
        (try? CleanPlan.outcomes(whole, rules, joiningSimilar ? Resemblances(whole) : nil)) != nil
    }

    /// The checks for exact matches also find rows that differ as stored, which cleaning keeps.
    private func effect(on result: CheckResult) -> Problem.Repair {
        let training = data.splits[rules.training].name
        let findings = result.findings.filter { $0.verdict > .pass && $0.splits.contains(training) }
        let removed: [Int]
        switch result.id {
        case ExactDuplicates().id where rules.keepsDuplicates[rules.training]: return .leaves
        case ExactDuplicates().id:
            removed = [UnequalDuplicates(in: [rules.training], of: whole, rules.copyRule).equalCounts[rules.training]]
        case ExactOverlap().id:
            let names = data.splits.map(\.name)
            removed = findings.map {
                separatedRows(of: names.firstIndex(of: $0.splits[0])!, from: names.firstIndex(of: $0.splits[1])!)
            }
        default: return .solves
        }
        if zip(removed, findings).allSatisfy({ Double($0) >= $1.size.value }) { return .solves }
        return removed.contains { $0 > 0 } ? .reduces : .leaves
    }

    /// The number of a split's rows that cleaning would keep apart from their matches in another split.
    private func separatedRows(of split: Int, from other: Int) -> Int {
        var relations = rules.relations.filter(\.dropsRows).map { $0.codes(in: whole) }
        relations.append(RowGroups(keys: [rules.copyRule.keys(in: whole)]).groupOfRow)
        if rules.comparesTexts { relations.append(whole.similarRows(.inputs).classOfRow) }
        var isSeparated = [Bool](repeating: false, count: whole.splits[split].rowCount)
        for codes in relations {
            var isShared = [Bool](repeating: false, count: Int(codes.joined().max() ?? -1) + 1)
            for code in codes[other] where code >= 0 { isShared[Int(code)] = true }
            for (row, code) in codes[split].enumerated() where code >= 0 && isShared[Int(code)] {
                isSeparated[row] = true
            }
        }
        return isSeparated.count { $0 }
    }
}
