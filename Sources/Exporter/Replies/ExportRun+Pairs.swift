internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension ExportRun {
    /// Pairs the chats that meet the conditions with those that do not, in a pass of its own.
    ///
    /// - Throws: `ExportError` that says why, if there are chats and no pair.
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
        // The survey says why no example is a chat.
        guard !matcher.isEmpty else { return ReplyPairs() }
        let pairs = matcher.finish()
        guard pairs.rejected.isEmpty else { return pairs }
        let subject = "version \(version.name)"
        guard pairs.divided.isEmpty else {
            throw ExportError(
                .emptyVersion, subject,
                "\(pairs.divided.count) chats could be paired, but each is in another split than its partner",
                remedy: "import the runs of one prompt as one group, or freeze a version with all rows in train")
        }
        let conditions = options.filter.keep.joined(separator: ", ")
        throw ExportError(
            .emptyVersion, subject,
            "no chat with \(conditions) can be paired with a chat without (with: \(kept), without: \(others))",
            remedy: "two chats need the same tools, and must first differ in a turn of the assistant; grade several "
                + "replies to each prompt, or export the kept ones as chat")
    }
}
