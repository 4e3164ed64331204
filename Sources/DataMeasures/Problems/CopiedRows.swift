internal import DatasetReader

/// The rows behind findings about copies and duplicates, so that a row that several checks find counts once.
///
/// A distributed job lists no rows. The largest finding then stands for all, which is a lower bound.
struct CopiedRows: Equatable, Sendable {
    private struct Key: Hashable {
        let check: String
        let splits: [String]
    }

    private var rows: [Key: [Int32]] = [:]
    /// A check's own examples may all be from other splits.
    private var examples: [Key: ReportValue] = [:]

    mutating func add(_ check: CheckResult, flagging flagged: [FlaggedRow], in data: MeasuredData) {
        for finding in check.findings where finding.verdict > .pass {
            let indices = finding.splits.compactMap { name in data.splits.firstIndex { $0.name == name } }
            guard let split = indices.first, indices.count == finding.splits.count else { continue }
            let other = finding.splits.dropFirst().first
            let own = flagged.filter {
                $0.split == split && $0.reason.otherSplit == other && (other != nil || $0.isSurplus)
            }
            let key = Key(check: check.id, splits: finding.splits)
            let distinct = Set(own.lazy.map { Int32($0.row) })
            // A list can include the matches that chance explains, which the finding leaves out.
            if distinct.count <= Int(finding.size.value) { rows[key] = distinct.sorted() }
            guard data.settings.exampleLimit > 0, let copy = own.first(where: { $0.group != nil }),
                let twin = flagged.first(where: {
                    $0.group == copy.group && $0.split == indices.last && (other != nil || $0.row != copy.row)
                })
            else { continue }
            let original = RowDescription(data, table: twin.split, row: twin.row)
            examples[key] = ReportValue(
                data.example(split: split, row: copy.row),
                adding: [
                    "in": .text(data.splits[twin.split].name), "twin_row": original.location,
                    "twin_text": .text(original.text),
                    "twin_label": ReportValue.object(original.example)["label"] ?? .null,
                ])
        }
    }

    func example(of member: ProblemMember) -> ReportValue? { examples[key(member)] }

    /// For each finding, the number of its rows that no earlier one has.
    func newRows(of members: [ProblemMember]) -> [Int] {
        guard members.count > 1 else { return members.map { Int($0.finding.size.value) } }
        var seen: Set<Int32> = []
        var total = 0
        return members.map { member in
            seen.formUnion(rows[key(member)] ?? [])
            let before = total
            total = max(total, seen.count, Int(member.finding.size.value))
            return total - before
        }
    }

    private func key(_ member: ProblemMember) -> Key { Key(check: member.check.id, splits: member.finding.splits) }
}
