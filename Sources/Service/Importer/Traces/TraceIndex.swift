internal import TableIO

/// Chooses the span whose chat stands for each trace. The spans can come in any order.
///
/// That span is the last model call. If the call lacks the user's request, because the model's server kept the history, an
/// enclosing span with the whole chat takes its place.
///
/// - Complexity: The index keeps a few numbers for each turn of a trace, and no text.
struct TraceIndex {
    struct Candidate {
        /// The span's position among all spans of the file.
        let position: Int
        let fingerprints: Set<Int>
        fileprivate let rank: Rank
        fileprivate let hasRequest: Bool
    }

    /// Where times are missing or equal, the longer history is the later one.
    fileprivate typealias Rank = (hasInput: Int, time: Double, inputBytes: Int)

    private struct Trace {
        var call, enclosing: Candidate?

        var chosen: Candidate? {
            guard let call, let enclosing else { return call ?? enclosing }
            return !call.hasRequest && enclosing.fingerprints.isStrictSuperset(of: call.fingerprints) ? enclosing : call
        }
    }

    private var traces: [String: Trace] = [:]
    /// The traces whose lack of a chat has been reported.
    private var reported: Set<String> = []

    mutating func add(_ span: TraceSpan, at position: Int) {
        guard let id = span.trace else { return }
        let slot = span.kind == .modelCall ? \Trace.call : \Trace.enclosing
        let rank: Rank = (span.input == nil ? 0 : 1, span.time, span.input?.utf8.count ?? 0)
        if let best = traces[id]?[keyPath: slot], best.rank > rank { return }
        guard let chat = RecordedChat(span) else { return }
        traces[id, default: Trace()][keyPath: slot] = Candidate(
            position: position, fingerprints: chat.fingerprints, rank: rank,
            hasRequest: chat.isCutOff || chat.turns.contains { $0.speaker == .user })
    }

    /// Returns the span that stands for a trace, or nil if none of its spans has messages.
    func chosenSpan(of trace: String) -> Candidate? { traces[trace]?.chosen }

    /// Returns true the first time that it is called for a trace.
    mutating func markReported(_ trace: String) -> Bool { reported.insert(trace).inserted }
}
