internal import QuorumCore
internal import TableScans

extension Bounds {
    /// Such as "from 0 to 120", "at least 5" or "until 2026-01-31".
    var wording: Message {
        guard let min else { return areTimes ? "until \(max!.text)" : "at most \(max!.text)" }
        guard let max else { return areTimes ? "from \(min.text)" : "at least \(min.text)" }
        return max.text == min.text ? Message(verbatim: min.text) : "from \(min.text) to \(max.text)"
    }
}
