internal import Synchronization

/// Finds the indexed rows that are near the rows of a streamed block.
protocol TwinMatcher: Sendable {
    /// For each indexed row, whether every twin is certain to be found.
    var isCovered: [Bool] { get }

    /// - Parameter scratch: A zero for each indexed row. It holds zeros again afterwards.
    func match(_ block: EncodedRows, scratch: UnsafeMutableBufferPointer<UInt32>, into sink: inout MatchSink)
}

/// The orders in which a row's neighbours are ranked. Texts have only the first.
enum TwinRanking: Int, CaseIterable {
    case distance
    /// The number of cells that differ beyond the tolerance for numbers.
    case differences
    /// The number of cells that differ at all.
    case exactDifferences
    /// The entropy of the columns whose cells differ at all, in bits. Rows that are alike by chance differ in the most
    /// telling columns, such as an amount, whereas an edit can hit any.
    case lostBits

    /// The bits of a rank that hold the distance. What else the ranking counts stands above them.
    static var distanceBits: Int { 16 }
    static var maxCount: Int { 62 }
}

/// An indexed row and a streamed row that are near each other.
struct TwinMatch {
    let query: Int
    var row: Int
    /// The hash of the streamed row.
    let content: UInt64
    let distance: Int
    /// Nil for texts, and for more differences than a twin may have.
    var differences: Int?
    var exactDifferences: Int?
    var lostBits: Int?
    /// One of the source's columns in which the rows differ.
    var editedColumn = -1

    /// The match's place in a ranking. A smaller one is nearer.
    @inline(__always)
    func rank(by ranking: TwinRanking) -> Int? {
        switch ranking {
        case .distance: distance
        case .differences: differences.map { $0 << TwinRanking.distanceBits | distance }
        case .exactDifferences: exactDifferences.map { $0 << TwinRanking.distanceBits | distance }
        case .lostBits: lostBits.map { min($0, TwinRanking.maxCount) << TwinRanking.distanceBits | distance }
        }
    }
}

/// For each indexed row and ranking, the largest rank that is still of interest.
///
/// Threads read the bounds while another one tightens them. A stale bound only lets a needless match through.
struct MatchBounds: @unchecked Sendable {
    private let values: UnsafeMutablePointer<Atomic<Int32>>
    private let queryCount: Int

    /// Calls `body` with bounds that admit every match. They are valid only during the call.
    static func withBounds<Result>(queryCount: Int, _ body: (MatchBounds) -> Result) -> Result {
        let count = queryCount * TwinRanking.allCases.count
        let values = UnsafeMutablePointer<Atomic<Int32>>.allocate(capacity: count)
        defer { values.deallocate() }
        for index in 0..<count { (values + index).initialize(to: Atomic(.max)) }
        return body(MatchBounds(values: values, queryCount: queryCount))
    }

    @inline(__always)
    func distance(of query: Int) -> Int { self[query, .distance] }

    @inline(__always)
    subscript(query: Int, ranking: TwinRanking) -> Int {
        get { Int(values[ranking.rawValue &* queryCount &+ query].load(ordering: .relaxed)) }
        nonmutating set {
            values[ranking.rawValue * queryCount + query].store(Int32(clamping: newValue), ordering: .relaxed)
        }
    }

    @inline(__always)
    func admit(_ match: TwinMatch) -> Bool {
        func admits(_ ranking: TwinRanking) -> Bool {
            match.rank(by: ranking).map { $0 <= self[match.query, ranking] } ?? false
        }
        return admits(.distance) || admits(.differences) || admits(.exactDifferences) || admits(.lostBits)
    }
}

/// Collects one thread's matches, and hands them on a few at a time, so that the bounds tighten early.
struct MatchSink {
    private static let maxPending = 512

    let bounds: MatchBounds
    /// The number of the current block's first row.
    var firstRow = 0
    /// For each row of the block, whether its matches would change nothing.
    var isRedundant: [Bool] = []
    private let receive: ([TwinMatch]) -> Void
    private var pending: [TwinMatch] = []

    init(bounds: MatchBounds, receive: @escaping ([TwinMatch]) -> Void) {
        (self.bounds, self.receive) = (bounds, receive)
    }

    /// - Parameter match: Its row is counted from the start of the block.
    mutating func add(_ match: TwinMatch) {
        guard bounds.admit(match) else { return }
        var match = match
        match.row += firstRow
        pending.append(match)
        if pending.count == Self.maxPending { flush() }
    }

    mutating func flush() {
        receive(pending)
        pending.removeAll(keepingCapacity: true)
    }
}
