internal import DatasetReader
internal import QuorumCore

/// How `leakage.target` predicts one kind of label from single columns.
protocol TargetModel {
    /// The name of the kind of label in the report.
    var labelKind: String { get }

    /// Whether each row that a part has of a split has a usable label.
    func labeledRows(in part: MeasuredData, split: Int) -> [Bool]

    /// Ranks the columns on a sample of the training split.
    ///
    /// - Parameter rows: The sampled rows in canonical order.
    func ranking(of columns: [String], _ data: MeasuredData, rows: [Int]) -> TargetRanking.Outcome

    /// The stratum of each row that a part has of a split; negative for rows without a usable label.
    func strata(in part: MeasuredData, split: Int, _ ranking: TargetRanking) -> [Int32]

    /// The predictive power score of each column's values on a sample of a split.
    func powers(of columns: [String], _ data: MeasuredData, split: Int, rows: [Int]) -> [Double?]
}

/// How well the single columns of the training split predict the label.
struct TargetRanking: Codable {
    enum Outcome: Codable {
        case skipped(String)
        case ranked(TargetRanking)

        static var noColumn: Outcome { .skipped("there is no column that could predict the label") }
    }

    /// The columns that leak the label, are suspect, or nearly so.
    let findings: [Finding]
    /// The summary if no column raises an alarm.
    let overview: String
    let features: ReportValue
    let figure: Figure
    /// The columns whose predictive power is high enough to drop noticeably in another split.
    let strongColumns: [String]
    let strataCount: Int
    /// The lower bounds of all strata but the first, if the label is continuous.
    var strataEdges: [Double] = []

    var verdict: Verdict { findings.map(\.verdict).max() ?? .pass }

    /// Returns a feature's finding. A feature without a predictive power score, such as a word, counts as certain.
    static func finding(_ column: String, power: Double?, isLeak: Bool, statement: Message) -> Finding {
        Finding(
            verdict: isLeak ? .fail : .warn, column: column, size: .init(power ?? 1, unit: "predictive power"),
            statement: statement, advice: TargetLeakage.remedy)
    }

    /// A passing finding for a column just below the threshold, so that a baseline can tell chance from a new leak.
    static func nearFinding(_ column: String, power: Double?, statement: Message, _ data: MeasuredData) -> Finding? {
        let threshold = data[TargetLeakage.warnPower, column]
        guard let power, power >= 0.75 * threshold, power < threshold else { return nil }
        var finding = finding(column, power: power, isLeak: false, statement: statement)
        (finding.verdict, finding.isFallback) = (.pass, true)
        return finding
    }
}
