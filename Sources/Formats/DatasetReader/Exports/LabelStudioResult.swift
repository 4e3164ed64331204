internal import Foundation
package import QuorumCore

/// The parsed `result` of one Label Studio annotation.
///
/// A result is a list of regions. Each comes from a control, which is a named input such as `Choices`.
package struct LabelStudioResult {
    /// Keyed by control name.
    package private(set) var answers: [String: ExportedAnswer] = [:]
    /// Transcript segments in time order, keyed by control name.
    package private(set) var segments: [String: [Segment]] = [:]
    /// The number of regions that could not be located in the text.
    package private(set) var misplaced = 0

    /// Why a control's regions give no answer.
    package private(set) var unreadable: [String: Message] = [:]
    let regions: [JSONTree]

    static let regionsOfRecording: Message = "labeled regions of a recording are not imported"

    /// Per-region choices, kept separate from choices about the whole task.
    private var labelsOfRegions: [String: [LabeledSpan]] = [:]

    /// A transcript segment and its time range in seconds. Without `end`, it covers the whole recording.
    package struct Segment: Sendable, Equatable {
        package let start: Double
        package let end: Double?
        package let text: String
    }

    /// - Parameter text: the text that spans refer to; nil for a recording.
    package init(_ regions: [JSONTree], of text: SpanLocator?) {
        self.regions = regions
        for region in regions {
            guard let type = region["type"]?.text else { continue }
            let value = region["value"] ?? .null
            add(value, of: type, control: region["from_name"]?.text ?? type, text)
        }
        for (control, unsorted) in segments {
            let inOrder = unsorted.enumerated().sorted { ($0.element.start, $0.offset) < ($1.element.start, $1.offset) }
                .map(\.element)
            segments[control] = inOrder
            answers[control] = .text(inOrder.map(\.text).joined(separator: " "))
        }
        // Per-region choices serve as span labels only if no control has labeled spans itself.
        let hasSpans = answers.values.contains { if case .spans = $0 { true } else { false } }
        for (control, spans) in labelsOfRegions where answers[control] == nil {
            if hasSpans {
                unreadable[control] = "choices about single spans are not imported"
            } else {
                answers[control] = .spans(spans)
            }
        }
    }

    private mutating func add(_ value: JSONTree, of type: String, control: String, _ text: SpanLocator?) {
        switch type {
        case "choices", "taxonomy":
            guard let labels = Self.names(value[type]) else { return refuse(control, type) }

            if value["start"] == nil {
                answers[control] = .labels(self.labels(control) + labels)
            } else if let spans = spans(value, labels, of: control, in: text) {
                labelsOfRegions[control, default: []] += spans
            }
        case "rating", "number":
            guard let number = value[type], number != .null else { return }
            guard let numeral = number.numeral ?? number.text.flatMap({ Double($0) == nil ? nil : $0 }) else {
                return refuse(control, type)
            }
            answers[control] = .number(numeral)
        case "textarea":
            let (start, end) = (value["start"]?.lenientNumber, value["end"]?.lenientNumber)
            guard let texts = Self.names(value["text"]) else { return refuse(control, type) }
            segments[control, default: []] += texts.map {
                Segment(start: start ?? 0, end: end, text: $0)
            }
        case "pairwise":
            switch value["selected"]?.text {
            case "left": answers[control] = .side(.a)
            case "right": answers[control] = .side(.b)
            case "none", nil: break
            default: refuse(control, type)
            }
        case "labels", "hypertextlabels", "paragraphlabels":
            // Predictions often have `labels`, whatever the type.
            let labels = Self.names(value[type] ?? value["labels"]) ?? []
            guard let spans = spans(value, labels, of: control, in: text) else { return }
            guard !spans.isEmpty else {
                unreadable[control] = "a region has no label"
                return
            }
            if case .spans(let earlier) = answers[control] {
                answers[control] = .spans(earlier + spans)
            } else {
                answers[control] = .spans(spans)
            }
        default: unreadable[control] = "results of the type \(type.prefix(40)) are not imported"
        }
    }

    private func labels(_ control: String) -> [String] {
        if case .labels(let labels) = answers[control] { labels } else { [] }
    }

    /// One span per label of a region. HTML regions have their text offsets in `globalOffsets`.
    private mutating func spans(
        _ value: JSONTree, _ labels: [String], of control: String, in text: SpanLocator?
    ) -> [LabeledSpan]? {
        let offsets = value["globalOffsets"] ?? value
        guard let text, value["channel"] == nil, let start = offsets["start"]?.lenientInteger,
            let end = offsets["end"]?.lenientInteger, value["startOffset"] == nil || offsets != value
        else {
            unreadable[control] =
                value["startOffset"] == nil ? Self.regionsOfRecording : "its spans have no offsets in the text"
            return nil
        }
        guard let range = text.range(start, end, words: value["text"]?.text) else {
            misplaced += 1
            unreadable[control] = ExportedAnswer.Unreadable.misplacedSpan.reason
            return nil
        }
        return labels.map { LabeledSpan(start: range.lowerBound, end: range.upperBound, label: $0) }
    }

    private mutating func refuse(_ control: String, _ type: String) {
        unreadable[control] = "a result of the type \(type) has a value that cannot be read"
    }

    /// One name or several. Those of a taxonomy or of nested choices are paths. Nil for anything else.
    package static func names(_ value: JSONTree?) -> [String]? {
        guard let value, value != .null else { return nil }
        let given = value.elements ?? [value]
        let names = given.compactMap { name -> String? in
            let levels = (name.elements ?? [name]).map { $0.text ?? $0.numeral }
            return levels.isEmpty || levels.contains(nil) ? nil : levels.compactMap(\.self).joined(separator: " / ")
        }
        return names.count == given.count ? names : nil
    }
}
