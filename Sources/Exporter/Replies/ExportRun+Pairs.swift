internal import LabelStore
internal import QuorumCore

extension ExportRun {
    /// Pairs the chats that meet the conditions with those that do not, in a pass of its own.
    ///
    /// - Throws: `ExportError` if there is no pair.
    func findPairs() async throws(ExportError) -> ReplyPairs {
        var selector = try await RowSelector(options.filter, subject: view.subject, version: version, store: store)
        var matcher = ReplyMatcher()
        var (kept, others) = (0, 0)
        try await pages().read { (page) throws(ExportError) in
            for example in try await selector.select(from: page) {
                let isKept = example.task.meets(view.subject.keep)
                if isKept { kept += 1 } else { others += 1 }
                matcher.add(example, isKept: isKept)
            }
        }
        try selector.finish()
        let pairs = matcher.finish()
        guard pairs.rejected.isEmpty, kept + others > 0 else { return pairs }
        let conditions = options.filter.keep.joined(separator: ", ")
        throw ExportError(
            .emptyVersion, "version \(version.name)",
            "no prompt has one reply with \(conditions) and a different reply without, in the same split (with: \(kept), without: \(others))",
            remedy: "grade several replies to each prompt, or export the kept ones as chat")
    }
}
