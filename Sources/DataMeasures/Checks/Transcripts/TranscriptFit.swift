internal import DatasetReader
internal import QuorumCore

/// `labels.transcripts`: finds transcripts that do not belong to their recording.
///
/// Lengths reveal shifted rows and impossible paces. A recogniser's output also reveals single wrong transcripts.
struct TranscriptFit: InMemoryCheck {
    let id = "labels.transcripts"
    let title = "Transcripts that do not fit"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.recordings, .texts]
    let traits: Set<CheckTrait> = [.advisory, .readsTranscripts]
    let advice = "Listen to them. Move shifted transcripts back, and correct the others."

    static let maxShiftP = Threshold(
        "labels.transcripts.shift_p", 0.001,
        "p-value, corrected for the number of rows, below which a stretch of rows counts as shifted", within: 0...1)
    static let maxPace = Threshold(
        "labels.transcripts.fastest", 35,
        "letters per second above which a transcript cannot have been spoken; ordinary speech has 10 to 15")
    static let minPace = Threshold(
        "labels.transcripts.slowest", 1, "letters per second of sound below which a transcript is incomplete")
    static let errorMargin = Threshold(
        "labels.transcripts.error_margin", 0.35,
        "share of wrong characters by which a row must exceed the ASR model's usual share", within: 0...1)
    var thresholds: [Threshold] { [Self.maxShiftP, Self.maxPace, Self.minPace, Self.errorMargin] }

    /// Allowances for a word that is cut tightly, and for noise around one.
    private static let spareLetters = 10.0
    private static let spareSeconds = 5.0

    private typealias Shift = (rows: [TranscribedRow], offset: Int, p: Double)
    private typealias Suspect = (row: TranscribedRow, kind: String, score: Double?)

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let heard = data.settings.heard ?? (data.outline.hasRecordings ? HeardTexts(foundIn: data.input) : nil)
        guard heard != nil || data.recordings?.hasProfiles == true else {
            return data.outcomeWithoutRecordings(of: self)
        }
        guard let text = data.roles.text?.column else { return .missingInput(.texts) }
        let files = TranscribedRow.byFile(data, text: text, heard: heard)
        let rows = files.joined().filter { $0.spoken != nil && ($0.seconds != nil || $0.heard != nil) }
        guard !rows.isEmpty else { return .skipped("no row has both a recording and a transcript") }

        let (shifts, unsearched) = shifts(in: files, maxP: data[Self.maxShiftP])
        let paces = rows.compactMap { impossiblePace($0, data) }
        let errors = RecogniserErrors(rows, margin: data[Self.errorMargin])
        let differing: [Suspect] = errors?.outliers.map { ($0.row, "heard_otherwise", $0.rate) } ?? []
        let shifted: [Suspect] = shifts.flatMap { shift in shift.rows.map { ($0, "shifted", Double(shift.offset)) } }
        var seen: Set<[Int]> = []
        let suspects = (differing + shifted + paces).filter { seen.insert([$0.row.split, $0.row.row]).inserted }

        var sentences = shifts.prefix(3).map { describe($0, data) }
        if shifts.count > 3 { sentences.append("\(shifts.count) stretches are shifted in all") }
        let unrelated = shifts.isEmpty && errors == nil ? files.filter(LengthCorrelation.isMissing).joined().count : 0
        if unrelated > 0 {
            sentences.append(
                "in \(Wording.count(unrelated, "row")), longer texts do not have longer recordings, as after a bad join"
            )
        }
        if !paces.isEmpty { sentences.append("the pace is impossible in \(Wording.count(paces.count, "row"))") }
        if let errors, let heard { sentences.append(describe(errors, of: heard.origin, rows: rows.count)) }
        if sentences.isEmpty {
            sentences = [
                "no shift or impossible pace in \(Wording.count(rows.count, "row"))",
                "comparing the words takes \(option: .heard)",
            ]
        }
        if unsearched > 0 { sentences.append("lengths cannot show a shift in \(Wording.count(unsearched, "row"))") }
        let shiftTable = shiftTable(data)
        let errorTable = errorTable(data)
        let worst = errors?.ranked.prefix(data.settings.exampleLimit).filter { $0.rate > 0 } ?? []
        let findings =
            Dictionary(grouping: suspects, by: \.kind).sorted { $0.key < $1.key }.map {
                data.finding(.warn, .init(rows: $1.count, of: rows.count), kind: $0)
            }
            + (unrelated > 0 ? [data.finding(.warn, rows: unrelated, kind: "unrelated")] : [])
            + (errors?.canJudge == false ? [data.finding(.warn, .whole, kind: "recogniser")] : [])
        return .measured(
            Measurement(
                verdict: suspects.isEmpty && unrelated == 0 && errors?.canJudge != false ? .pass : .warn,
                summary: sentences.joined(separator: "; "),
                advice: shifts.isEmpty
                    ? "Listen to the listed recordings, and correct their transcripts or drop the rows."
                    : "Listen at both ends of each stretch for a lost or added line, and move the transcripts back.",
                values: [
                    "compared": .integer(rows.count), "rows": .integer(suspects.count),
                    "shifts": shiftTable.values(shifts), "impossible_paces": .integer(paces.count),
                    "recogniser": errors.map { errors -> ReportValue in
                        [
                            "source": ReportValue(heard?.origin), "compared": .integer(errors.ranked.count),
                            "usual_error_rate": .number(errors.usualRate), "limit": .number(errors.limit),
                            "rows": .integer(differing.count), "worst": errorTable.values(worst),
                        ]
                    } ?? .null,
                ],
                examples: suspects.prefix(data.settings.exampleLimit).map { row, kind, _ in
                    ReportValue(data.example(split: row.split, row: row.row), adding: ["what": .text(kind)])
                },
                figures: (shifts.isEmpty ? [] : [shiftTable.figure("Shifted stretches", shifts)])
                    + (worst.isEmpty ? [] : [errorTable.figure("Furthest from what was heard", worst)]),
                rows: {
                    suspects.map { FlaggedRow(split: $0.split, row: $0.row, reason: FlaggedRow.Reason($1), score: $2) }
                },
                findings: findings))
    }

    private func shifts(in files: [[TranscribedRow]], maxP: Double) -> (found: [Shift], unsearchedRows: Int) {
        files.reduce(into: (found: [Shift](), unsearchedRows: 0)) { result, rows in
            let letters = rows.map { $0.spoken.flatMap { $0.letters > 0 ? $0.letters : nil } }
            if let search = ShiftSearch(letters: letters, seconds: rows.map { $0.seconds?.all }) {
                result.found += search.stretches(maxP: maxP).map { (Array(rows[$0.rows]), $0.offset, $0.p) }
            } else {
                result.unsearchedRows += rows.count
            }
        }
    }

    private func impossiblePace(_ row: TranscribedRow, _ data: MeasuredData) -> Suspect? {
        guard let spoken = row.spoken, let seconds = row.seconds else { return nil }
        let pace = spoken.letters / seconds.all
        if spoken.letters - Self.spareLetters > data[Self.maxPace] * seconds.all { return (row, "too_fast", pace) }
        // A tag may stand for any length of sound.
        let isSlow = !spoken.hasTags && spoken.letters < data[Self.minPace] * (seconds.sounding - Self.spareSeconds)
        return isSlow ? (row, "too_slow", pace) : nil
    }

    private func describe(_ shift: Shift, _ data: MeasuredData) -> String {
        let ends = [shift.rows.first, shift.rows.last].compactMap { $0.map { place(of: $0, data) } }
        return "from \(ends.joined(separator: " to ")), each recording fits the transcript "
            + "\(Wording.count(abs(shift.offset), "row")) \(shift.offset > 0 ? "below" : "above")"
    }

    private func describe(_ errors: RecogniserErrors, of origin: String, rows: Int) -> String {
        let usual = "usually differs in \(Wording.percent(errors.usualRate)) of the characters"
        let unheard = rows - errors.ranked.count
        let finding =
            errors.canJudge
            ? "\(origin) \(usual), and far more in \(Wording.count(errors.outliers.count, "row"))"
            : "\(origin) \(usual): most transcripts are wrong, or the ASR model is too weak to judge them"
        return finding + (unheard > 0 ? "; it has nothing for \(Wording.count(unheard, "row"))" : "")
    }

    private func place(of row: TranscribedRow, _ data: MeasuredData) -> String {
        data.splits[row.split].place(of: row.row)
    }

    private func placeColumn<Row>(
        _ key: String, heading: String, _ data: MeasuredData, _ row: @escaping (Row) -> TranscribedRow?
    ) -> FindingColumn<Row> {
        .custom(
            key, heading: heading, json: { .object(data.splits[$0.split].qualifiedLocation(of: $0.row)) },
            cell: { place(of: $0, data) }, row)
    }

    private func shiftTable(_ data: MeasuredData) -> FindingTable<Shift> {
        [
            placeColumn("first", heading: "First", data) { $0.rows.first },
            placeColumn("last", heading: "Last", data) { $0.rows.last },
            .count("offset", heading: "Rows down to the transcript") { $0.offset },
            .pValue("p", heading: "p") { $0.p },
        ]
    }

    private func errorTable(_ data: MeasuredData) -> FindingTable<RecogniserErrors.Entry> {
        [
            placeColumn("at", heading: "Row", data) { $0.row },
            .fraction("error_rate", heading: "Differs") { $0.rate },
            .text("text", heading: "Transcript") { $0.row.spoken.map { Excerpt.of($0.text) } },
            .text("heard", heading: "Heard") { $0.row.heard.map(Excerpt.of) },
        ]
    }
}
