package import QuorumCore

/// The rows of a planned version that an export with conditions would hold.
package struct KeptRows: Sendable {
    package private(set) var sizes: [Split: Int] = [:]
    /// The number of kept rows by the origin of their label.
    package private(set) var origins: [VersionPreview.Origin: Int] = [:]
    /// The rows that fail a condition.
    package private(set) var leftOut = 0
    /// nil without a judge.
    package private(set) var errors: JudgeErrors?
    /// nil without a judge.
    package let evidence: JudgeEvidence?

    /// - Complexity: O(distinct labels + drawn tasks).
    package init(of preview: VersionPreview, keeping conditions: [KeepCondition]) {
        evidence = preview.judge?.evidence
        var verdicts = JudgeErrors.Rows()
        for (row, count) in preview.rows {
            let isKept = conditions.matches(label: row.choices, of: preview.form)
            if row.origin == .verdict { verdicts.add(count, areKept: isKept) }
            if isKept {
                sizes[row.split, default: 0] += count
                origins[row.origin, default: 0] += count
            } else {
                leftOut += count
            }
        }
        errors = evidence?.errors(keeping: conditions, of: preview.form, among: verdicts)
    }
}
