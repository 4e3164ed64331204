internal import QuorumCore
internal import TableIO

/// ELAN's annotation format, EAF.
///
/// An annotation either lies between two time slots, which need not have times, or refers to another annotation.
final class ELANDocument: XMLHandler {
    private struct Annotation {
        var slots: (start: String, end: String)?
        var parent: String?
        var text: [UInt8] = []
    }

    private struct TierElement {
        let name: String
        let type, participant, language, parent: String?
        var annotations: [Int] = []
    }

    private var media: [(location: String, isAudio: Bool, origin: Double)] = []
    private var slots: [String: Double] = [:]
    private var tiers: [TierElement] = []
    private var annotations: [Annotation] = []
    private var indices: [String: Int] = [:]
    private var isInValue = false

    let isDone = false
    let problem: Message? = nil

    static func recognises(_ start: [UInt8]) -> Bool {
        start.first == UInt8(ascii: "<") && start.prefix(400).contains("<ANNOTATION_DOCUMENT".utf8)
    }

    static func read(_ text: TranscriptText, tiers wanted: [String], for use: TranscriptUse) throws(TranscriptError)
        -> TranscriptContent
    {
        let document = ELANDocument()
        do {
            try XMLReader(utf8: text.utf8, document, path: text.path, remedy: "save it again in ELAN").readAll()
        } catch {
            throw text.error(error.reason)
        }
        guard !document.tiers.isEmpty else { throw text.error("it has no tiers; give a document that ELAN saved") }
        let medium = document.media.first(where: \.isAudio) ?? document.media.first
        var (tiers, untimed): ([Tier], [String: Int]) = ([], [:])
        let read = document.tiers.map { document.tier($0, origin: medium?.origin ?? 0) }
        let byName = Dictionary(read.map { ($0.tier.name, $0.tier) }) { first, _ in first }
        // A top tier may only divide the recording, and leave the text to those below it.
        let frames = Set(
            zip(document.tiers, read).filter { $0.parent == nil && ($1.tier.intervals.isEmpty || $1.tier.holdsCodes) }
                .map(\.0.name))
        for (element, (own, lost)) in zip(document.tiers, read) {
            var tier = own
            if let name = element.parent {
                if tier.content == .unknown, !frames.contains(name) { tier.content = .other }
                if let parent = byName[name], !tier.namesSpeaker,
                    parent.namesSpeaker && tier.content != .unknown
                        || parent.content == .utterances && !frames.contains(name)
                {
                    (tier.speaker, tier.namesSpeaker) = (parent.speaker, parent.namesSpeaker)
                }
            }
            tiers.append(tier)
            if lost > 0, wanted.isEmpty ? tier.content != .other : wanted.contains(tier.name) {
                untimed[tier.name] = lost
            }
        }
        var content = try tiers.content(tool: "eaf", recording: medium?.location, choosing: wanted, for: use, in: text)
        content.losses = untimed.sorted { $0.key < $1.key }.prefix(10).map {
            "\($1) annotations of the tier \"\($0.prefix(60))\" have no valid times"
        }
        return content
    }

    /// Annotations that meet at a slot without a time, or that refer to the same one, become one interval.
    private func tier(_ element: TierElement, origin: Double) -> (tier: Tier, untimed: Int) {
        var spans: [(start: String, end: String, text: String)] = []
        var (untimed, refers) = (0, false)
        for annotation in element.annotations.map({ annotations[$0] }) {
            let text = String(decoding: annotation.text, as: UTF8.self).singleSpaced
            refers = refers || annotation.slots == nil
            guard let own = slots(of: annotation) else {
                untimed += text.isEmpty ? 0 : 1
                continue
            }
            if let (start, end, _) = spans.last, (start, end) == own || end == own.start && slots[end] == nil {
                spans[spans.count - 1].end = own.end
                spans[spans.count - 1].text.appendWords(text)
            } else {
                spans.append((own.start, own.end, text))
            }
        }
        var intervals: [Tier.Interval] = []
        var nextTimes = spans.map { slots[$0.start] }
        for index in nextTimes.indices.dropLast().reversed() {
            nextTimes[index] = nextTimes[index] ?? nextTimes[index + 1]
        }
        for (index, span) in spans.enumerated() where !span.text.isEmpty {
            let start = slots[span.start].map { $0 + origin } ?? intervals.last?.time.upperBound
            let end = slots[span.end] ?? nextTimes[(index + 1)...].first.flatMap { $0 }
            guard let time = TimedTranscript.time(from: start, to: end.map { $0 + origin }) else {
                untimed += 1
                continue
            }
            intervals.append(Tier.Interval(time: time, text: span.text))
        }
        var tier = Tier(name: element.name, intervals: intervals)
        if tier.content == .unknown { tier.content = Tier.content(named: element.type ?? "") }
        if tier.content == .words, refers { tier.content = .utterances }
        if let name = element.participant, !name.isEmpty { (tier.speaker, tier.namesSpeaker) = (name, true) }
        for span in spans where span.text.isEmpty && element.parent == nil {
            let (start, end) = (slots[span.start].map { $0 + origin }, slots[span.end].map { $0 + origin })
            if let time = TimedTranscript.time(from: start, to: end) { tier.blanks.append(time) }
        }
        tier.language = element.language
        return (tier, untimed)
    }

    private func slots(of annotation: Annotation) -> (start: String, end: String)? {
        // The limit ends a circle of references.
        sequence(first: annotation) { $0.parent.flatMap { self.indices[$0] }.map { self.annotations[$0] } }
            .prefix(32).lazy.compactMap(\.slots).first
    }

    func start(_ element: XMLElement) {
        func seconds(_ attribute: StaticString) -> Double? {
            element.text(attribute).flatMap(Double.init).map { $0 / 1000 }
        }
        if element.name == "TIME_SLOT", let id = element.text("TIME_SLOT_ID") {
            slots[id] = seconds("TIME_VALUE")
        } else if element.name == "MEDIA_DESCRIPTOR",
            let url = element.text("MEDIA_URL") ?? element.text("RELATIVE_MEDIA_URL")
        {
            media.append((url, element.text("MIME_TYPE")?.hasPrefix("audio") ?? false, seconds("TIME_ORIGIN") ?? 0))
        } else if element.name == "TIER" {
            tiers.append(
                TierElement(
                    name: element.text("TIER_ID") ?? "", type: element.text("LINGUISTIC_TYPE_REF"),
                    participant: element.text("PARTICIPANT"), language: element.text("LANG_REF"),
                    parent: element.text("PARENT_REF")))
        } else if element.name == "ALIGNABLE_ANNOTATION" || element.name == "REF_ANNOTATION", !tiers.isEmpty {
            let slots = element.text("TIME_SLOT_REF1").flatMap { start in
                element.text("TIME_SLOT_REF2").map { (start, $0) }
            }
            if let id = element.text("ANNOTATION_ID") { indices[id] = annotations.count }
            tiers[tiers.count - 1].annotations.append(annotations.count)
            annotations.append(Annotation(slots: slots, parent: element.text("ANNOTATION_REF")))
        } else if element.name == "ANNOTATION_VALUE" {
            isInValue = !annotations.isEmpty
        }
    }

    func end(_ name: XMLName) { isInValue = false }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        if isInValue { annotations[annotations.count - 1].text += bytes }
    }
}
