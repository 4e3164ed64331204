internal import QuorumCore

extension DataComparison {
    /// The checks that ran before and no longer do.
    var lostChecks: [Finding] {
        let lost = earlier.checks.filter { $0.verdict > .skipped && isLost($0.id) }.map { before in
            let skipped = report[check: before.id].map { Message(verbatim: $0.summary) }
            return (id: before.id, reason: skipped ?? Message("the settings have no such rule"))
        }
        return lost.map(\.reason).distinct.flatMap { reason in
            lost.filter { $0.reason == reason }.map {
                finding($0.id, .warn, "\($0.id) no longer runs: \(reason)", in: [])
            }
        }
    }

    /// A check that `--checks` leaves out is not lost. Nor is one that has its input, but does not suit the new rows, as
    /// when those are too few.
    private func isLost(_ id: String) -> Bool {
        guard Measures.knownCheckIDs.contains(id), !ReadingCheck.ids.contains(id) else { return false }
        guard let check = report[check: id] else { return report.ranAllChecks }
        return check.verdict == .skipped && (check.skipCause != nil || !check.gaps.isEmpty || !hasNewRows(in: []))
    }
}
