extension SplitText {
    /// Divides a time among words by their lengths. The outer ends stay exact.
    func shares(of time: ClosedRange<Double>, among range: Range<Int>) -> [ClosedRange<Double>] {
        let total = length(of: range)
        var start = time.lowerBound
        var done = 0
        return range.map { word in
            done += words[word].length
            let seconds = (time.upperBound - time.lowerBound) * Double(done) / Double(max(total, 1))
            let end = done == total ? time.upperBound : min(time.lowerBound + seconds, time.upperBound)
            defer { start = end }
            return start...end
        }
    }

    /// Divides the speech within a time among words, so that none lies in a pause.
    func shares(of time: ClosedRange<Double>, among range: Range<Int>, avoiding pauses: [Range<Double>])
        -> [ClosedRange<Double>]
    {
        let intervals = pauses.gaps(in: time)
        guard !intervals.isEmpty else { return shares(of: time, among: range) }
        let spoken = range.map {
            PhraseDivider.Word(length: words[$0].length, ending: WordEnding(written($0..<$0 + 1)))
        }
        return zip(intervals, PhraseDivider(spoken, among: intervals).phrases).flatMap { interval, phrase in
            let own = range.lowerBound + phrase.lowerBound..<range.lowerBound + phrase.upperBound
            return shares(of: interval.lowerBound...interval.upperBound, among: own)
        }
    }
}
