/// Divides speech into cues and lines, choosing the division with the lowest cost among all that keep the limits.
struct CaptionCutter {
    /// The cheapest way to a position, and where its last cue or line begins.
    private struct Step {
        var cost = Double.infinity
        var from = 0
    }

    /// These are weighed against the costs of `CaptionUnit.Boundary`.
    private enum Cost {
        static let cue = 8.0
        static let secondLine = 2.0
        /// It grows with the square of a line's width, which balances the lines.
        static let fullLine = 6.0
        /// The share of a boundary's cost for ending only a line there.
        static let lineBreak = 0.4
        static let sentenceWithinCue = 12.0
        static let pauseWithinCue = 5.0
        /// For a cue that is too brief to read. It falls to zero at `Caption.readableMilliseconds`.
        static let flash = 6.0
    }

    let units: [CaptionUnit]
    let limits: CaptionLimits
    /// Whether the units were one cue of a file, which stays whole if it can.
    let isGiven: Bool

    /// - Complexity: O(*n*) for *n* units and fixed limits.
    var captions: [Caption] {
        if isGiven, case let table = layouts(from: 0), table.count > units.count {
            return [caption(of: units.indices)]
        }
        var steps = [Step(cost: 0)] + units.map { _ in Step() }
        for first in units.indices {
            var inner = 0.0
            for (last, layout) in zip(first..., layouts(from: first).dropFirst()) {
                let boundary = units[last].boundary
                let shown = Double(units[last].end - units[first].start) / Double(Caption.readableMilliseconds)
                let own: Double = Cost.cue + inner + boundary.rawValue + Cost.flash * max(0, 1 - shown)
                let cost = steps[first].cost + own + (layout.map(\.cost).min() ?? 0)
                if cost < steps[last + 1].cost { steps[last + 1] = Step(cost: cost, from: first) }
                if boundary == .sentence { inner += Cost.sentenceWithinCue }
                if boundary == .longPause { inner += Cost.pauseWithinCue }
            }
        }
        let ends = sequence(first: units.count) { steps[$0].from }.prefix { $0 > 0 }
        return ends.reversed().map { caption(of: steps[$0].from..<$0) }
    }

    /// How to set a cue that starts at a unit, by its number of units and of lines. It ends where no more fit.
    private func layouts(from first: Int) -> [[Step]] {
        let space = limits.width(of: " ")
        var table = [[Step(cost: 0)] + (0..<limits.lines).map { _ in Step() }]
        for last in first..<units.count {
            guard last == first || units[last].end - units[first].start <= limits.milliseconds else { break }
            var (row, width) = ([Step](repeating: Step(), count: limits.lines + 1), 0)
            for start in (first...last).reversed() {
                width += units[start].width + (start < last && units[start + 1].followsSpace ? space : 0)
                guard width <= limits.lineWidth else { break }
                let share = Double(width) / Double(limits.lineWidth)
                let wrap = start == first ? 0 : Cost.secondLine + Cost.lineBreak * units[start - 1].boundary.rawValue
                for lines in 1...limits.lines {
                    let cost = table[start - first][lines - 1].cost + wrap + Cost.fullLine * share * share
                    if cost < row[lines].cost { row[lines] = Step(cost: cost, from: start - first) }
                }
            }
            guard row.contains(where: \.cost.isFinite) else { break }
            table.append(row)
        }
        return table
    }

    private func caption(of range: Range<Int>) -> Caption {
        let (first, table) = (range.lowerBound, layouts(from: range.lowerBound))
        var (lines, end): ([String], Int) = ([], range.count)
        let count =
            table[end][1].cost.isFinite ? 1 : table[end].indices.min { table[end][$0].cost < table[end][$1].cost }
        for line in (1...(count ?? 1)).reversed() {
            let start = table[end][line].from
            lines.insert(units[first + start..<first + end].text, at: 0)
            end = start
        }
        return Caption(
            text: lines.joined(separator: "\n"), start: units[first].start, end: units[range.upperBound - 1].end,
            isGiven: isGiven)
    }
}
