internal import QuorumCore

/// The frames of 10 ms that one answer marks on one track.
struct MarkedFrames {
    static let milliseconds = 10

    let track: String
    /// In time order. They may touch, where one segment follows another.
    private(set) var runs: [Range<Int>] = []

    static func tracks(of segments: [TimedSegment]) -> [MarkedFrames] { segments.tracks.map(MarkedFrames.init) }

    private init(_ segments: [TimedSegment]) {
        func frame(_ time: Int) -> Int { (time + Self.milliseconds / 2) / Self.milliseconds }
        track = segments[0].track
        for segment in segments {
            let (start, end) = (max(frame(segment.start), runs.last?.upperBound ?? 0), frame(segment.end))
            if start < end { runs.append(start..<end) }
        }
    }

    var count: Int { runs.reduce(0) { $0 + $1.count } }
}

extension TimedSegment {
    init(frames: Range<Int>, track: String) {
        let frame = MarkedFrames.milliseconds
        self.init(start: frames.lowerBound * frame, end: frames.upperBound * frame, track: track)
    }
}

/// A vote of "in" or "out" on each frame of one track. The first side to reach the quorum keeps the frame.
///
/// Frames with the same votes are stored together, so the work depends on the segments, not on their length.
struct FrameVotes {
    private struct Piece {
        var frames: Range<Int>
        var votes = 0
        var isIn: Bool?
    }

    private let agree: Int
    private var answers: Int
    private var pieces: [Piece]
    /// What lies between two successive segments of an answer, which may be no frame at all.
    private var gaps: [(frames: Range<Int>, answer: Int)] = []

    /// - Parameter answers: How many earlier answers marked nothing on this track.
    init(agree: Int, after answers: Int) {
        self.agree = agree
        self.answers = answers
        pieces = [Piece(frames: 0..<Int.max, isIn: answers >= agree ? false : nil)]
    }

    mutating func add(_ runs: [Range<Int>]) {
        gaps += zip(runs, runs.dropFirst()).map { ($0.upperBound..<$1.lowerBound, answers) }
        answers += 1
        var updated: [Piece] = []
        forEachPiece(cutBy: runs) { piece, isMarked in
            var piece = piece
            if isMarked { piece.votes += 1 }
            if piece.isIn == nil, max(piece.votes, answers - piece.votes) >= agree { piece.isIn = isMarked }
            updated.append(piece)
        }
        pieces = updated
    }

    /// The sum of the votes for these frames.
    func votes(for runs: [Range<Int>]) -> Int {
        var sum = 0
        forEachPiece(cutBy: runs) { piece, isMarked in
            if isMarked { sum += piece.votes * piece.frames.count }
        }
        return sum
    }

    /// The outvoted frames of a run: the sum of their votes, and the most votes that one of them has.
    func outvoted(in run: Range<Int>) -> (sum: Int, most: Int) {
        var (sum, most) = (0, 0)
        forEachPiece(cutBy: [run]) { piece, isInside in
            guard isInside, piece.isIn == false else { return }
            sum += piece.votes * piece.frames.count
            most = max(most, piece.votes)
        }
        return (sum, most)
    }

    /// Accepts the outvoted frames of these runs that have `minVotes`, and returns whether there were any.
    mutating func reinstate(_ runs: [Range<Int>], minVotes: Int) -> Bool {
        var updated: [Piece] = []
        var isChanged = false
        forEachPiece(cutBy: runs) { piece, isInside in
            var piece = piece
            if isInside, piece.isIn == false, piece.votes >= minVotes {
                piece.isIn = true
                isChanged = true
            }
            updated.append(piece)
        }
        pieces = updated
        return isChanged
    }

    /// The runs that are in, and those that are still undecided.
    ///
    /// An undecided run of at most `collar` frames beside one that is in is forgiven: each half follows its neighbour.
    func verdict(collar: Int) -> (accepted: [Range<Int>], undecided: [Range<Int>]) {
        var accepted = Self.joined(pieces.filter { $0.isIn == true }.map(\.frames))
        let (starts, ends) = (Set(accepted.map(\.lowerBound)), Set(accepted.map(\.upperBound)))
        var undecided: [Range<Int>] = []
        for run in Self.joined(pieces.filter { $0.isIn == nil && $0.votes > 0 }.map(\.frames)) {
            let (followsIn, precedesIn) = (ends.contains(run.lowerBound), starts.contains(run.upperBound))
            guard run.count <= collar, followsIn || precedesIn else {
                undecided.append(run)
                continue
            }
            let middle = run.middle
            accepted.append((followsIn ? run.lowerBound : middle)..<(precedesIn ? run.upperBound : middle))
        }
        return (Self.joined(accepted.filter { !$0.isEmpty }.sorted { $0.lowerBound < $1.lowerBound }), undecided)
    }

    /// Splits runs where a quorum of answers, within `collar` frames of each other, ends a segment and begins the next.
    func splitting(_ runs: [Range<Int>], collar: Int) -> [Range<Int>] {
        var later = gaps.sorted { $0.frames.middle < $1.frames.middle }[...]
        return runs.flatMap { run -> [Range<Int>] in
            let reached = later.prefix { $0.frames.middle < run.upperBound }
            later = later.dropFirst(reached.count)
            var inside = ArraySlice(
                reached.filter { $0.frames.lowerBound > run.lowerBound && $0.frames.upperBound < run.upperBound })
            var edges = [run.lowerBound]
            while let first = inside.first {
                var voters: Set<Int> = []
                let near = inside.prefix {
                    $0.frames.middle - first.frames.middle <= collar && voters.insert($0.answer).inserted
                }
                if near.count >= agree { edges.append(near[near.startIndex + (near.count - 1) / 2].frames.middle) }
                inside = inside.dropFirst(near.count >= agree ? near.count : 1)
            }
            return zip(edges, edges.dropFirst() + [run.upperBound]).map { $0..<$1 }.filter { !$0.isEmpty }
        }
    }

    private func forEachPiece(cutBy runs: [Range<Int>], _ visit: (Piece, _ isMarked: Bool) -> Void) {
        var next = 0
        for piece in pieces {
            var start = piece.frames.lowerBound
            while start < piece.frames.upperBound {
                if next < runs.count, runs[next].upperBound <= start { next += 1 }
                let run = next < runs.count ? runs[next] : Int.max..<Int.max
                let isMarked = run.lowerBound <= start
                let end = min(piece.frames.upperBound, isMarked ? run.upperBound : run.lowerBound)
                visit(Piece(frames: start..<end, votes: piece.votes, isIn: piece.isIn), isMarked)
                start = end
            }
        }
    }

    private static func joined(_ runs: [Range<Int>]) -> [Range<Int>] {
        runs.reduce(into: []) { joined, run in
            let start = joined.last?.upperBound == run.lowerBound ? joined.removeLast().lowerBound : run.lowerBound
            joined.append(start..<run.upperBound)
        }
    }
}

extension Range<Int> {
    fileprivate var middle: Int { lowerBound + count / 2 }
}
