package import DatasetReader

/// What cleaning does to one split for the sake of one check.
package struct CleanEffect: Sendable {
    package let check: String
    /// The split that the rows were in.
    package let split: String
    package var dropped = 0
    package var moved = 0
}

extension CleanPlan {
    /// The checks that report related rows in different splits, the strictest first.
    private static let relatingChecks = [
        ExactOverlap().id, NearOverlap().id, SemanticOverlap().id, PictureOverlap().id, PartOverlap().id,
        GroupLeakage().id,
    ]

    /// Counts each change once, for the check that reports its cause.
    ///
    /// - Parameter folder: The folder with the flagged rows, which tell how a row is related to those of another split.
    package func effects(on input: Dataset, rowsIn folder: String) throws -> [CleanEffect] {
        let flagged = try Self.relatingChecks.map {
            Set(try FlaggedRows(of: $0, in: folder, about: input).rows())
        }
        return effects(on: input, flagged: flagged)
    }

    /// - Parameter flagged: The rows of each of `relatingChecks`, if they are known.
    func effects(on input: Dataset, flagged: [Set<FlaggedRows.Address>] = []) -> [CleanEffect] {
        // No check flags a row that only follows its relatives.
        let fallback = input.roles.groups.isEmpty ? NearOverlap().id : GroupLeakage().id
        var effects: [CleanEffect] = []
        for change in changes {
            let address = FlaggedRows.Address(split: change.split, row: change.row)
            let relating: String? = flagged.firstIndex { $0.contains(address) }.map { Self.relatingChecks[$0] }
            let check = change.check ?? relating ?? fallback
            let split = input.splits[change.split].name
            let index = effects.firstIndex { $0.check == check && $0.split == split } ?? effects.count
            if index == effects.count { effects.append(CleanEffect(check: check, split: split)) }
            if change.to == nil { effects[index].dropped += 1 } else { effects[index].moved += 1 }
        }
        return effects
    }
}

extension CleanRules {
    /// The check that reports why a row is changed. Nil for a related row, which several checks may report.
    func check(reporting cause: CleanCause, of row: RowAddress, kept: RowAddress?) -> String? {
        switch cause {
        case .duplicate, .foldedDuplicate: return kept?.table == row.table ? ExactDuplicates().id : ExactOverlap().id
        case .flagged: return flagged?.check(flagging: row)
        case .contaminated: return ReferenceOverlap().id
        case .outOfPeriod: return TimeLeakage().id
        case .together, .related, .unlabeled, .labeled: return nil
        }
    }
}
