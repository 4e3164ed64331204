import DatasetReader
import QuorumCore
import Transcripts

extension LabelConfig {
    /// Reads the regions of a recording. A label and a text with the same ID and times are one region's.
    func segments(in results: [JSONTree]) throws(ModelError) -> [TimedTranscript.Segment] {
        let timed = results.filter { $0["value"]?["start"] != nil }
        guard !timed.isEmpty || results.isEmpty else { throw unusable("it has no regions with a start and an end") }
        let regions = Dictionary(grouping: timed) {
            [$0["id"]?.name, $0["value"]?["start"]?.name, $0["value"]?["end"]?.name]
        }
        var segments: [TimedTranscript.Segment] = []
        for parts in regions.values {
            let times = ["start", "end"].compactMap { parts[0]["value"]?[$0]?.name.flatMap(Double.init) }
            guard times.count == 2, times[0] <= times[1] else { throw unusable("a region has no valid times") }
            func strings(_ member: String, in parts: [JSONTree]) -> [String] {
                parts.compactMap { $0["value"]?[member] }.flatMap { $0.elements ?? [$0] }.compactMap(\.name)
            }
            let own = strings("labels", in: parts.filter { !otherControls.contains($0["from_name"]?.text ?? "") })
            let text = strings("text", in: parts).joined(separator: " ")
            var tracks: [String?] = own.map { controls[0].labels[$0] ?? $0 }
            if !text.isEmpty, strings("labels", in: parts).isEmpty {
                guard controls[0].question.labels.count < 2 else {
                    throw unusable("the region at \(times[0]) s has no label")
                }
                tracks = [nil]
            }
            segments += tracks.map { TimedTranscript.Segment(start: times[0], end: times[1], text: text, speaker: $0) }
        }
        return segments
    }
}
