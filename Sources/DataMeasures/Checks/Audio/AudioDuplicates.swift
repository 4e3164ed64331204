internal import AudioAnalysis
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// `duplicates.audio`: finds duplicate recordings within a split, using the same matching as `leakage.audio`.
struct AudioDuplicates: InMemoryCheck {
    let id = "duplicates.audio"
    let title = "Duplicate recordings"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.recordings]
    let traits: Set<CheckTrait> = [.readsRecordings, .findsDuplicates]
    let likeness: Likeness? = .sameSound
    let advice = "Keep one recording from each group. If their labels differ, listen before choosing."

    static let maxSurplus = Threshold(
        "duplicates.audio.surplus_fail", 0.1,
        "share of redundant recordings above which the check fails; so many duplicates skew every metric")
    var thresholds: [Threshold] { [Self.maxSurplus] }

    private typealias Count = DuplicateCounts<RecordingGroups.Variant>

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let groups = data.recordingGroups else { return data.outcomeWithoutRecordings(of: self) }
        let counts = RecordingGroups.Variant.allCases.flatMap { variant in
            data.splits.indices.map { count(data, groups, $0, variant) }
        }
        let ranked = counts.filter { $0.variant == .fingerprint }.sorted { $0.share(data) > $1.share(data) }
        let worst = ranked[0]
        let largest = duplicates(groups, worst.split, worst.variant).prefix(data.settings.exampleLimit)
        let table = Count.table(data)
        return .measured(
            Measurement(
                findings: ranked.filter { $0.surplus > 0 }.map { finding($0, groups, data) },
                overview: "no duplicate recordings within a split", caveats: groups.caveats,
                values: [
                    "splits": table.values(counts), "too_short": .integer(groups.tooShort),
                    "undecoded": .integer(groups.undecoded), "method": RecordingGroups.method,
                ],
                examples: largest.map { example($0, in: worst.split, data) },
                figures: [table.figure("Duplicate recordings by split", counts)],
                rows: { data.splits.indices.flatMap { flaggedRows(groups, $0) } },
                gaps: groups.gaps))
    }

    private func flaggedRows(_ groups: RecordingGroups, _ split: Int) -> [FlaggedRow] {
        let identical = Set(duplicates(groups, split, .pcm).joined())
        let pcm = FlaggedRow.Reason("pcm")
        let fingerprint = FlaggedRow.Reason("fingerprint")
        let rows = duplicates(groups, split, .fingerprint).joined().map { row in
            FlaggedRow(
                split: split, row: row, reason: identical.contains(row) ? pcm : fingerprint,
                group: .init(groups.similar[split][row], scope: split))
        }
        return Representatives(classOfRow: groups.exact[split], near: groups.pairs.map { ($0.a, $0.b) }).marking(rows)
    }

    /// Returns the rows of each group of duplicates, largest group first.
    private func duplicates(_ groups: RecordingGroups, _ split: Int, _ variant: RecordingGroups.Variant) -> [[Int]] {
        var members: [Int32: [Int]] = [:]
        for (row, group) in groups.groups(variant)[split].enumerated() where group >= 0 {
            members[group, default: []].append(row)
        }
        return members.values.filter { $0.count > 1 }.sorted { ($1.count, $0[0]) < ($0.count, $1[0]) }
    }

    private func count(
        _ data: MeasuredData, _ groups: RecordingGroups, _ split: Int, _ variant: RecordingGroups.Variant
    ) -> Count {
        let duplicates = duplicates(groups, split, variant)
        var count = Count(split: split, variant: variant, groups: duplicates.count, rows: duplicates.joined().count)
        guard !duplicates.isEmpty, let label = data.answerColumn else { return count }
        let labels = data.valueCodes(label).codes[split]
        count.conflicting = duplicates.count { rows in Set(rows.map { labels[$0] }.filter { $0 >= 0 }).count > 1 }
        return count
    }

    private func finding(_ count: Count, _ groups: RecordingGroups, _ data: MeasuredData) -> Finding {
        let split = data.splits[count.split]
        let statement: Message =
            count.surplus == 1
            ? "1 of \(count: split.rowCount) recordings in \(split.name) is a duplicate"
            : "\(count: count.surplus) of \(count: split.rowCount) recordings in \(split.name) are duplicates"
        var finding = data.finding(
            Verdict(fails: count.share(data) > data[Self.maxSurplus], warns: true), rows: count.surplus,
            in: [count.split], statement: statement)
        if count.conflicting > 0 {
            finding.detail = Message(
                "\(count: count.conflicting) group\(plural: count.conflicting) with conflicting labels")
        }
        let examples = duplicates(groups, count.split, count.variant).lazy.map { example($0, in: count.split, data) }
        return finding.namingFile(in: examples, limit: data.settings.exampleLimit)
    }

    private func example(_ rows: [Int], in split: Int, _ data: MeasuredData) -> ReportValue {
        let file = data.splits[split].recordingFile(of: rows[0], column: data.roles.audio?.column, name: "recording")
        let locations = rows.prefix(20).map { data.splits[split].reportedLocation(of: $0) }
        return ReportValue(
            data.example(split: split, row: rows[0]) + file,
            adding: ["times": .integer(rows.count), "rows": .list(locations)])
    }
}
