internal import QuorumCore

/// What a check found, with its evidence. The verdict, the summary and the advice are those of the findings.
struct Measurement: Codable {
    /// The faults, which are accepted and compared with an earlier report one by one. Among the findings of one
    /// verdict, the most telling comes first.
    var findings: [Finding]
    /// The summary if no finding is an alarm.
    var overview: String
    /// Clauses that qualify all findings and the overview, such as that only a sample was measured.
    @Stored var caveats: [Message] = []
    /// Sentences for the report's notes, which readers see even if the check passes.
    var notes: [String] = []
    /// Replaces the check's `problemTitle`.
    var problemTitle: String?
    /// The figures for the JSON report.
    var values: ReportValue
    var examples: [ReportValue] = []
    /// The pictures of the first examples.
    var previews: [PairPreview] = []
    var figures: [Figure] = []
    /// The number of rows that the findings are about, for each split or each of `splitPairs`.
    var extent: [Int] = []
    /// The checks whose alarm this one only repeats, if theirs is as severe and explains most of this `extent`.
    var possibleCauses: [String] = []
    /// The columns that the findings are about. A cause that lists its own must have all of them.
    var columns: [String] = []
    /// Whether the cleaned dataset would pass the check, provided that cleaning succeeds.
    var isRepairable = false
    /// Lists all rows that the findings are about, on request. Nil if they are not about rows, or in a distributed job.
    var rows: (() -> [FlaggedRow])? = nil
    /// The rows that would have to share a split, if `TiedRows` cannot know them before the dataset is divided.
    var ties: [[RowAddress]] = []
    /// What a search has left out.
    var gaps: [SearchGap] = []

    var verdict: Verdict { findings.reduce(.pass) { max($0, $1.verdict) } }

    /// The alarms or else the overview, and then the caveats.
    var summary: String {
        let alarms = findings.merged.filter { $0.verdict > .pass }
        return ([alarms.isEmpty ? overview : alarms.summary] + caveats.map(\.text)).joined(separator: "; ")
    }

    private enum CodingKeys: CodingKey {
        case findings, overview, caveats, notes, problemTitle, values, examples, figures, extent, possibleCauses,
            columns, isRepairable, gaps
    }
}
