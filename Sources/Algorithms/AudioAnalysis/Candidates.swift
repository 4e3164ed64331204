internal import Glibc

/// The pairs of frames at which two recordings are worth comparing: those with equal words and similar contexts.
///
/// Each occurrence of a word is paired with the next few. In a *crowded* word, which has more occurrences than that, a
/// copy may lie any distance from its original. Each occurrence is then also paired with the one whose context is most
/// similar, and with the first, which the other copies of one recording are thus directly compared with.
struct Candidates {
    typealias Occurrence = WordIndex.Occurrence

    /// Each occurrence of a word is paired with at most this many of the following ones.
    private static let maxNeighbours = 24
    private static let framesPerHour = 225_000.0

    private let occurrences: [Occurrence]
    /// The occurrences that have partners. Bit `i` stands for the one that comes `i` places later.
    private var leads: [(index: Int32, recording: Int32, partners: UInt32)] = []
    /// The further pairs of crowded words, as indices of occurrences with `a < b`.
    private var distantPairs: [(a: Int32, b: Int32, recording: Int32)] = []

    /// - Parameter occurrences: A batch of `WordIndex`.
    /// - Parameter totalFrames: The size of the whole index.
    init(among occurrences: [Occurrence], totalFrames: Int) {
        self.occurrences = occurrences
        let limit = Self.maxDistance(hours: Double(totalFrames) / Self.framesPerHour)
        for (index, a) in occurrences.enumerated() {
            var partners: UInt32 = 0
            for step in 1..<min(Self.maxNeighbours + 1, occurrences.count - index) {
                let b = occurrences[index + step]
                guard b.key == a.key else { break }
                if a.context.distance(to: b.context) <= limit, a.recording != b.recording { partners |= 1 &<< step }
            }
            if partners != 0 { leads.append((Int32(index), a.recording, partners)) }
        }
        var start = 0
        for last in occurrences.indices
        where last + 1 == occurrences.count || occurrences[last + 1].key != occurrences[last].key {
            if last - start > Self.maxNeighbours { pairDistantOccurrences(ofWordAt: start..<last + 1, limit: limit) }
            start = last + 1
        }
    }

    /// Adds the `distantPairs` of a crowded word. Sorting brings similar contexts together, however many there are.
    private mutating func pairDistantOccurrences(ofWordAt indices: Range<Int>, limit: Int) {
        let occurrences = occurrences
        func distance(_ a: Int, _ b: Int) -> Int {
            let isNew = abs(a - b) > Self.maxNeighbours && occurrences[a].recording != occurrences[b].recording
            return isNew ? occurrences[a].context.distance(to: occurrences[b].context) : .max
        }
        func pair(_ a: Int, _ b: Int) {
            guard distance(a, b) <= limit else { return }
            distantPairs.append((Int32(min(a, b)), Int32(max(a, b)), occurrences[min(a, b)].recording))
        }
        let order = indices.sorted { occurrences[$0].context.precedes(occurrences[$1].context) }
        for (rank, index) in order.enumerated() {
            var nearest = (index: index, distance: Int.max)
            for other in order[max(0, rank - Self.maxNeighbours)..<min(order.count, rank + Self.maxNeighbours + 1)] {
                if case let found = distance(index, other), found < nearest.distance { nearest = (other, found) }
            }
            pair(index, nearest.index)
            pair(index, indices.lowerBound)
        }
    }

    /// Calls `body` with the pairs whose first recording is `part` modulo `partCount`.
    func forEach(inPart part: Int, of partCount: Int, _ body: (Occurrence, Occurrence) -> Void) {
        for lead in leads where Int(lead.recording) % partCount == part {
            for step in 1...Self.maxNeighbours where lead.partners & 1 &<< step != 0 {
                body(occurrences[Int(lead.index)], occurrences[Int(lead.index) + step])
            }
        }
        for pair in distantPairs where Int(pair.recording) % partCount == part {
            body(occurrences[Int(pair.a)], occurrences[Int(pair.b)])
        }
    }

    /// The largest distance between the contexts of a pair.
    ///
    /// The more audio there is, the more often a frame meets its word by chance. The curve is fitted to speech, so that
    /// about as many meetings pass per hour: 1 in 4 at 10, 1 in 70 at 100 and 1 in 300 at 1,000.
    private static func maxDistance(hours: Double) -> Int { 88 + Int(min(60 / cbrt(hours), 256).rounded()) }
}
