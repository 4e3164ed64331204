internal import AudioAnalysis
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// `leakage.audio`: finds recordings that appear in more than one split.
///
/// The `pcm` variant finds identical recordings by hashing their samples. The `fingerprint` variant also finds copies
/// that were re-encoded, trimmed or changed in volume (`FingerprintMatches`).
struct AudioOverlap: InMemoryCheck {
    let id = "leakage.audio"
    let title = "Duplicate recordings across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits, .recordings]
    let traits: Set<CheckTrait> = [.readsRecordings, .comparesSplits, .findsCopies]
    let likeness: Likeness? = .sameSound
    let advice = "Remove the copies outside training, or keep all copies in one split."

    private typealias Overlap = SplitOverlap<RecordingGroups.Variant>

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let groups = data.recordingGroups else { return data.outcomeWithoutRecordings(of: self) }
        let grouped = Dictionary(
            uniqueKeysWithValues: RecordingGroups.Variant.allCases.map { ($0, Self.grouped(groups.groups($0))) })
        let labels = data.answerColumn.map { data.valueCodes($0) }
        let overlaps = RecordingGroups.Variant.allCases.flatMap { variant in
            data.splitPairs.map { pair in
                let shared = SharedRows(grouped[variant]!, from: pair.from, other: pair.other, labels: labels, limit: 0)
                return Overlap(pair, variant, shared.count, conflicting: shared.labels.labeled - shared.labels.same)
            }
        }
        func rows(_ overlap: Overlap) -> [Int] {
            grouped[overlap.variant]!.sharedEntries(from: overlap.from, other: overlap.other)
        }
        // Overlap with the training split is the worst, then the largest share.
        func rank(_ overlap: Overlap) -> (Int, Double) {
            (overlap.other == data.trainingSplit && overlap.rows > 0 ? 1 : 0, overlap.share(data))
        }
        let ranked = overlaps.filter { $0.variant == .fingerprint }.sorted { rank($0) > rank($1) }
        let worst = ranked[0]
        let table = Overlap.table(data)
        let findings = ranked.filter { $0.rows > 0 }.map { overlap in
            let examples = rows(overlap).lazy.map { example($0, overlap, groups, data) }
            return finding(overlap, among: overlaps, data).namingFile(in: examples, limit: data.settings.exampleLimit)
        }
        return .measured(
            Measurement(
                findings: findings, overview: "no recording appears in more than one split", caveats: groups.caveats,
                values: [
                    "pairs": table.values(overlaps), "too_short": .integer(groups.tooShort),
                    "undecoded": .integer(groups.undecoded),
                    "method": RecordingGroups.method,
                ],
                examples: rows(worst).prefix(data.settings.exampleLimit).map { example($0, worst, groups, data) },
                figures: [table.figure("Recordings shared between splits", overlaps)],
                rows: { data.leakedRows(overlaps, rows: rows) { FlaggedRow.Group(groups.similar[$0.from][$1]) } },
                gaps: groups.gaps))
    }

    /// - Parameter groups: The group of each row, by split. A row with a negative group equals no other.
    private static func grouped(_ groups: [[Int32]]) -> GroupedRows {
        let keys = groups.enumerated().map { split, groups in
            groups.enumerated().map { row, group in
                group < 0 ? RowKey(uniqueTo: RowAddress(table: split, ordinal: row)) : RowKey(group: group)
            }
        }
        return GroupedRows(RowGroups(keys: [keys]))
    }

    private func finding(_ overlap: Overlap, among overlaps: [Overlap], _ data: MeasuredData) -> Finding {
        let (from, other) = (data.splits[overlap.from], data.splits[overlap.other])
        let identical = overlaps.first { $0.variant == .pcm && $0.from == overlap.from && $0.other == overlap.other }
        let statement: Message =
            "\(count: overlap.rows) of \(count: from.rowCount) \(from.name) recordings "
            + "\(overlap.rows == 1 ? "is" : "are") also in \(other.name)"
        var finding = data.finding(
            .fail, rows: overlap.rows, from: overlap.from, other: overlap.other, statement: statement)
        finding.detail = Message("\(count: identical?.rows ?? 0) of them with identical samples")
        return finding
    }

    private func example(
        _ row: Int, _ overlap: Overlap, _ groups: RecordingGroups, _ data: MeasuredData
    ) -> ReportValue {
        let similar = groups.similar
        let exact = groups.exact[overlap.from][row]
        let duplicate =
            groups.exact[overlap.other].firstIndex(of: exact)
            ?? similar[overlap.other].firstIndex(of: similar[overlap.from][row])!
        let other = groups.exact[overlap.other][duplicate]
        let isEqual = other == exact
        // There is no pair if the two match only through a third recording.
        let pair = groups.pairs.first { $0.a == min(exact, other) && $0.b == max(exact, other) }
        let from = data.splits[overlap.from]
        let otherSplit = data.splits[overlap.other]
        let column = data.roles.audio?.column
        let twinPath = ReportValue.object(data.example(split: overlap.other, row: duplicate))["path"]
        return .object(
            data.example(split: overlap.from, row: row)
                + from.recordingFile(of: row, column: column, name: "recording") + [
                    .init(name: "in", value: .text(otherSplit.name)),
                    .init(
                        name: "variant", value: .text((isEqual ? RecordingGroups.Variant.pcm : .fingerprint).rawValue)),
                    .init(name: "twin_row", value: otherSplit.reportedLocation(of: duplicate)),
                    .init(name: "differing_bits", value: ReportValue(isEqual ? 0 : pair?.errors)),
                ] + otherSplit.recordingFile(of: duplicate, column: column, name: "twin_recording")
                + (twinPath.map { [.init(name: "twin_path", value: $0)] } ?? []))
    }
}

extension MeasuredData {
    /// The column that holds the annotation: the label, or the text if annotators wrote it.
    var answerColumn: String? {
        [roles.label?.column, roles.textIsAnswer ? roles.text?.column : nil].compactMap { $0 }.first(where: hasColumn)
    }
}

extension RecordingGroups {
    /// The clauses about recordings that were not fully compared.
    var caveats: [Message] {
        let short: Message =
            "\(count: tooShort) recording\(plural: tooShort) shorter than one second checked for exact copies only"
        let failed: Message = "\(count: undecoded) recording\(plural: undecoded) not compared because decoding failed"
        return (tooShort > 0 ? [short] : []) + (undecoded > 0 ? [failed] : [])
    }

    /// What the checks for duplicate recordings look for, as the subject of a gap.
    static let subject = "copies of recordings"

    var gaps: [SearchGap] {
        let rows = SearchGap.Rows(count: undecoded, total: exact.joined().count)
        return undecoded == 0 ? [] : [SearchGap(subject: Self.subject, cause: .notDecoded, rows: rows)]
    }

    /// The description of the matching method in the report.
    static let method: ReportValue = [
        "pcm": "SHA-256 of the decoded samples",
        "fingerprint": .text(
            "32 bits for 16 ms (Haitsma and Kalker 2002) between 300 and 3000 Hz; at most "
                + "\(Int(FingerprintMatches.maxErrorRate * 100)) % of the bits differ over at least 0.8 s "
                + "and half of the shorter recording, and less than "
                + "\(Int(FingerprintMatches.maxRelativeErrorRate * 100)) % of what differs at any other place"),
    ]
}
