/// Chooses the span whose chat stands for each trace. The spans can come in any order.
///
/// That span is the model call that started last. The call may lack the user's request, if the model's server kept the
/// history, or its reply, if that was streamed. The span that ended last then takes its place, provided that it has the
/// call's turns and more.
///
/// - Complexity: The index keeps a few numbers for each turn of a trace, and no text.
struct TraceIndex {
    struct Candidate {
        /// The span's position among all spans of the file.
        let position: Int
        let fingerprints: Set<Int>
        let isCutOff, hasTools, hasInstructions: Bool
        fileprivate let isWhole: Bool
        fileprivate let rank: Rank
    }

    /// Where times are missing or equal, the longer history is the later one.
    fileprivate typealias Rank = (hasInput: Int, time: Double, inputBytes: Int)

    private struct Trace {
        var lastCall, lastEnded: Candidate?

        var chosen: Candidate? {
            guard let lastCall, let lastEnded else { return lastCall ?? lastEnded }
            let isCompleted =
                !lastCall.isWhole && !lastCall.isCutOff
                && lastEnded.fingerprints.isStrictSuperset(of: lastCall.fingerprints)
            return isCompleted ? lastEnded : lastCall
        }
    }

    private var traces: [String: Trace] = [:]
    /// The traces that have been reported, for lack of a chat or for what their chat lacks.
    private var reported: Set<String> = []

    mutating func add(_ span: TraceSpan, at position: Int) {
        guard let id = span.trace, let chat = RecordedChat(span) else { return }
        let fingerprints = chat.fingerprints
        func offer(to best: inout Candidate?, time: Double) {
            let rank: Rank = (span.input == nil ? 0 : 1, time, span.input?.utf8.count ?? 0)
            if let best, best.rank > rank { return }
            best = Candidate(
                position: position, fingerprints: fingerprints, isCutOff: chat.isCutOff, hasTools: chat.tools != nil,
                hasInstructions: chat.hasInstructions, isWhole: chat.hasRequest && chat.hasReply, rank: rank)
        }
        var trace = traces[id] ?? Trace()
        if span.kind == .modelCall { offer(to: &trace.lastCall, time: span.start) }
        if chat.hasInputMessages { offer(to: &trace.lastEnded, time: span.end) }
        traces[id] = trace
    }

    /// Returns the span that stands for a trace, or nil if none of its spans has messages.
    func chosenSpan(of trace: String) -> Candidate? { traces[trace]?.chosen }

    /// Returns true the first time that it is called for a trace.
    mutating func markReported(_ trace: String) -> Bool { reported.insert(trace).inserted }
}
