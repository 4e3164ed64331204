internal import QuorumCore
internal import ServiceRecords

/// Praat TextGrids in the long text format, with an interval tier for each speaker.
struct TextGridFormat: TimelineFormat {
    private typealias Interval = (start: CueTime, end: CueTime, text: String)

    static let info = FormatInfo.timeline(
        name: "textgrid", title: "Praat TextGrid", summary: "One .TextGrid file per source, for Praat and praatio.")
    static let fileExtension = "TextGrid"

    init(_ context: ExportContext) {}

    static func usesWordTimes(with options: ExportOptions) -> Bool { true }

    var layout: FormatLayout {
        makeLayout(
            mediaType: "text/plain", content: "one labeled interval per example, in UTF-8",
            note: "Each speaker has a tier, which is named after them. " + Tier.wordsNote,
            imports: "from praatio import textgrid",
            reader: "textgrid.openTextgrid(path, includeEmptyIntervals=False)")
    }

    func document(of cues: [Cue], in source: Source) -> String {
        let tiers = Tier.all(of: cues)
        let end = tiers.compactMap(\.intervals.last?.end).reduce(CueTime(seconds: source.duration ?? 0), max)
        let header = """
            File type = "ooTextFile"
            Object class = "TextGrid"

            xmin = 0
            xmax = \(end.decimal)
            tiers? <exists>
            size = \(tiers.count)
            item []:\n
            """
        return header + zip(1..., tiers).map { Self.tier($0, $1, through: end) }.joined()
    }

    private static func tier(_ number: Int, _ tier: Tier, through end: CueTime) -> String {
        let intervals = intervals(of: tier, through: end)
        let header = """
                item [\(number)]:
                    class = "IntervalTier"
                    name = \(quoted(tier.name))
                    xmin = 0
                    xmax = \(end.decimal)
                    intervals: size = \(intervals.count)\n
            """
        let entries = zip(1..., intervals).map { number, interval in
            """
                    intervals [\(number)]:
                        xmin = \(interval.start.decimal)
                        xmax = \(interval.end.decimal)
                        text = \(Self.quoted(interval.text))\n
            """
        }
        return header + entries.joined()
    }

    /// A tier must cover the whole timeline, so gaps become empty intervals.
    private static func intervals(of tier: Tier, through end: CueTime) -> [Interval] {
        var intervals: [Interval] = []
        var covered = CueTime.zero
        for cue in tier.intervals {
            if covered < cue.start { intervals.append((covered, cue.start, "")) }
            intervals.append((cue.start, cue.end, cue.text))
            covered = cue.end
        }
        if covered < end { intervals.append((covered, end, "")) }
        return intervals
    }

    private static func quoted(_ text: String) -> String {
        // praatio takes `item [` and `intervals [` for headings even inside a string, but not with two spaces.
        let replacements: KeyValuePairs = [
            "\"": "\"\"", "item [": "item  [", "item[": "item  [", "intervals [": "intervals  [",
            "intervals[": "intervals  [",
        ]
        return "\"\(PlainText.replacing(replacements, in: PlainText.singleLine(text)))\""
    }
}
