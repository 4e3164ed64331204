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
    private typealias Suspect = (row: TranscribedRow, fault: Fault, score: Double?)

    /// What is wrong with a row. The most telling fault comes first.
    private enum Fault: String, CaseIterable {
        case shifted
        case heardOtherwise = "heard_otherwise"
        case tooFast = "too_fast"
        case tooSlow = "too_slow"
    }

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
        let differing: [Suspect] = errors?.outliers.map { ($0.row, .heardOtherwise, $0.rate) } ?? []
        let shifted: [Suspect] = shifts.flatMap { shift in shift.rows.map { ($0, .shifted, Double(shift.offset)) } }
        var seen: Set<[Int]> = []
        let suspects = (differing + shifted + paces).filter { seen.insert([$0.row.split, $0.row.row]).inserted }

        var findings = Fault.allCases.compactMap { fault in
            finding(fault, suspects.filter { $0.fault == fault }, of: rows.count, errors: errors, data)
        }
        // The first finding has the shifted rows, even if the ASR model has heard all of them otherwise.
        if !shifts.isEmpty {
            findings[0].detail = describe(shifts, data)
            findings[0].advice =
                "Listen at both ends of each stretch for a lost or added line, and move the transcripts back."
        }
        let unrelated = shifts.isEmpty && errors == nil ? files.filter(LengthCorrelation.isMissing).joined().count : 0
        if unrelated > 0 {
            let statement: Message =
                "in \(count: unrelated) rows, longer texts in '\(text)' do not have longer recordings, "
                + "as after a bad join"
            findings.append(data.finding(.warn, rows: unrelated, kind: "unrelated", statement: statement))
        }
        if let errors, !errors.canJudge {
            let statement: Message =
                "what the ASR model heard usually differs from '\(text)' in \(percent: errors.usualRate) of "
                + "the characters: most transcripts are wrong, or the model is too weak to judge them"
            findings.append(data.finding(.warn, .whole, kind: "recogniser", statement: statement))
        }
        let unheard = rows.count - (errors?.ranked.count ?? rows.count)
        let shiftTable = shiftTable(data)
        let errorTable = errorTable(data)
        let worst = errors?.ranked.prefix(data.settings.exampleLimit).filter { $0.rate > 0 } ?? []
        return .measured(
            Measurement(
                findings: findings, overview: overview(rows: rows.count, errors: errors, origin: heard?.origin),
                caveats: caveats(unheard: unheard, unsearched: unsearched),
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
                examples: suspects.prefix(data.settings.exampleLimit).map { example($0, data) },
                figures: (shifts.isEmpty ? [] : [shiftTable.figure("Shifted stretches", shifts)])
                    + (worst.isEmpty ? [] : [errorTable.figure("Furthest from what was heard", worst)]),
                rows: {
                    suspects.map {
                        FlaggedRow(split: $0.split, row: $0.row, reason: FlaggedRow.Reason($1.rawValue), score: $2)
                    }
                }))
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
        if spoken.letters - Self.spareLetters > data[Self.maxPace] * seconds.all { return (row, .tooFast, pace) }
        // A tag may stand for any length of sound.
        let isSlow = !spoken.hasTags && spoken.letters < data[Self.minPace] * (seconds.sounding - Self.spareSeconds)
        return isSlow ? (row, .tooSlow, pace) : nil
    }

    private func finding(
        _ fault: Fault, _ suspects: [Suspect], of total: Int, errors: RecogniserErrors?, _ data: MeasuredData
    ) -> Finding? {
        guard !suspects.isEmpty else { return nil }
        return data.finding(
            .warn, .init(rows: suspects.count, of: total), kind: fault.rawValue,
            statement: statement(fault, count: suspects.count, usualErrorRate: errors?.usualRate ?? 0),
            advice: Message("Listen to the listed recordings, and correct their transcripts or drop the rows.")
        ).namingFile(in: suspects.lazy.map { example($0, data) }, limit: data.settings.exampleLimit)
    }

    private func statement(_ fault: Fault, count: Int, usualErrorRate: Double) -> Message {
        switch fault {
        case .shifted:
            "\(count: count) recording\(plural: count) \(count == 1 ? "has" : "have") the transcript of another row"
        case .heardOtherwise:
            "what the ASR model heard usually differs in \(percent: usualErrorRate) of the characters, and far more in "
                + "\(count: count) row\(plural: count)"
        case .tooFast: "the pace is impossibly fast in \(count: count) row\(plural: count)"
        case .tooSlow: "the pace is impossibly slow in \(count: count) row\(plural: count)"
        }
    }

    private func describe(_ shifts: [Shift], _ data: MeasuredData) -> Message {
        let total: Message = "\(count: shifts.count) stretches are shifted in all"
        return (shifts.prefix(3).map { describe($0, data) } + (shifts.count > 3 ? [total] : [])).joined(by: "; ")
    }

    private func describe(_ shift: Shift, _ data: MeasuredData) -> Message {
        let ends = [shift.rows[0], shift.rows[shift.rows.count - 1]].map { end in
            let split = data.splits[end.split]
            return Message("\(split.file(end.row) ?? split.name) row \(split.fileRow(end.row) + 1)")
        }
        let distance = abs(shift.offset)
        return shift.offset > 0
            ? "from \(ends[0]) to \(ends[1]), each recording fits the transcript "
                + "\(count: distance) row\(plural: distance) below"
            : "from \(ends[0]) to \(ends[1]), each recording fits the transcript "
                + "\(count: distance) row\(plural: distance) above"
    }

    private func overview(rows: Int, errors: RecogniserErrors?, origin: String?) -> String {
        guard let errors, let origin else {
            return
                "no shift or impossible pace in \(Wording.count(rows, "row")); "
                + "comparing the words takes \(option: .heard)"
        }
        return
            "\(origin) usually differs in \(Wording.percent(errors.usualRate)) of the characters, and far "
            + "more in no row"
    }

    private func caveats(unheard: Int, unsearched: Int) -> [Message] {
        let notHeard: Message = "the ASR model has nothing for \(count: unheard) row\(plural: unheard)"
        let notSearched: Message = "lengths cannot show a shift in \(count: unsearched) row\(plural: unsearched)"
        return (unheard > 0 ? [notHeard] : []) + (unsearched > 0 ? [notSearched] : [])
    }

    private func example(_ suspect: Suspect, _ data: MeasuredData) -> ReportValue {
        ReportValue(
            data.example(split: suspect.row.split, row: suspect.row.row),
            adding: ["what": .text(suspect.fault.rawValue)])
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
