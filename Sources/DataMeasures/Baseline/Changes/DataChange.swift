internal import QuorumCore

/// The family `changes`: the ways in which a dataset can differ from the one in an earlier report.
///
/// They have results like those of checks, but belong to the comparison, and only a gate with `new` counts them.
enum DataChange: String, CaseIterable, NamedCheck {
    case rows, columns, missing, labels, distributions, times, keys, checks

    static let warnLoss = Threshold("changes.rows.lost_warn", 0.1, "share of a split's rows whose loss warns")
    static let failLoss = Threshold("changes.rows.lost_fail", 0.5, "share of a split's rows whose loss fails")
    static let warnFactor = Threshold(
        "changes.rows.factor_warn", 2, "factor by which a split's growth warns, since a join may have multiplied rows")
    static let warnMissing = Threshold(
        "changes.missing.share_warn", 0.05, "change in a column's share of missing values that warns", isPerColumn: true
    )
    static let failMissing = Threshold(
        "changes.missing.share_fail", 0.25, "rise in a column's share of missing values that fails", isPerColumn: true)
    static let warnRelabeled = Threshold(
        "changes.labels.rows_warn", 0.01, "share of the unchanged rows with another label that warns")
    static let failRelabeled = Threshold(
        "changes.labels.rows_fail", 0.1, "share of the unchanged rows with another label that fails")
    static let warnPSI = Threshold(
        "changes.distributions.psi_warn", 0.1, "population stability index of a column or the label that warns",
        isPerColumn: true)
    static let failPSI = Threshold(
        "changes.distributions.psi_fail", 0.25, "population stability index of a column or the label that fails",
        isPerColumn: true)

    static let warnDrift = Threshold(
        "changes.distributions.drift_warn", 0.5,
        "distance of a share from the baseline's first versions that warns, as Cohen's h; 0.5 is from 50 % to 74 %, and "
            + "4 never warns", isPerColumn: true)
    static let warnCells = Threshold(
        "changes.distributions.cells_warn", 0.25,
        "share of the rows with some columns as before and others changed, as after a bad join, that warns")

    var id: String { "changes." + rawValue }

    var title: String {
        switch self {
        case .rows: "Changed number of rows"
        case .columns: "Changed columns"
        case .missing: "Changed missing values"
        case .labels: "Changed labels"
        case .distributions: "Changed distributions"
        case .times: "Changed period"
        case .keys: "Keys that now repeat"
        case .checks: "Checks that no longer run"
        }
    }

    var thresholds: [Threshold] {
        switch self {
        case .rows: [Self.warnLoss, Self.failLoss, Self.warnFactor]
        case .missing: [Self.warnMissing, Self.failMissing]
        case .labels: [Self.warnRelabeled, Self.failRelabeled]
        case .distributions: [Self.warnPSI, Self.failPSI, Self.warnDrift, Self.warnCells]
        case .columns, .times, .keys, .checks: []
        }
    }

    var advice: String { remedy.text }

    private var remedy: Message {
        "Find out what changed at the source. If the change is intended, add it to the baseline with a reason "
            + "(\(option: .acceptChanges))."
    }

    func result(of findings: [Finding], overview: String) -> CheckResult {
        let completed = findings.map { finding in
            var finding = finding.with(tier: .defect)
            finding.advice = remedy
            return finding
        }
        return plainResult(of: .measured(Measurement(listing: completed, overview: overview, exampleLimit: 0)))
    }
}
