internal import CByteScans
internal import CoreAlgorithms

/// Finds the indexed table rows that are near a streamed row.
///
/// A small table is compared exhaustively. In a larger one, the candidates are the rows that share one of the
/// `RowKeys`. A key of too many rows is not indexed, and those rows are not *covered*.
struct RowMatcher: TwinMatcher {
    private typealias Bytes = SIMD16<UInt8>
    private typealias Words = SIMD2<UInt64>

    /// Up to this many comparisons of 16 cells take about a tenth of a second.
    private static let maxExhaustiveComparisons = 60_000_000

    let isCovered: [Bool]
    private let encoder: CellEncoder
    private let queries: EncodedRows
    /// Nil in an exhaustive search.
    private let index: PostingIndex?
    private let rows: [UInt32]
    private let reportsDistantRows: Bool
    private let vectorsPerRow: Int
    private let ranks: [Bytes]
    /// For each column, the largest difference of ranks that counts as equal. It is 0 for categories.
    private let tolerances: [Bytes]

    /// - Parameter rows: The rows of `queries` to index.
    init(_ queries: EncodedRows, rows: [Int], encoder: CellEncoder, options: TwinSearch.Options) {
        (self.encoder, self.queries, self.rows) = (encoder, queries, rows.map { UInt32($0) })
        reportsDistantRows = options.purpose == .leaks
        let width = encoder.columns.count
        vectorsPerRow = (width + Bytes.scalarCount - 1) / Bytes.scalarCount
        ranks = Self.lowBytes(of: queries.codes, width: width)
        tolerances = Self.lowBytes(
            of: encoder.columns.map { $0.isNumeric ? UInt32(CellEncoder.tolerance) : 0 }, width: width)
        var isCovered = [Bool](repeating: true, count: queries.count)
        if reportsDistantRows,
            rows.count * vectorsPerRow <= Self.maxExhaustiveComparisons / max(1, options.streamedRows)
        {
            (index, self.isCovered) = (nil, isCovered)
            return
        }
        var entries = encoder.keys.entries(of: rows, in: queries)
        RadixSort.sort(&entries)
        if options.indexesAllRows { PostingIndex.removeUniqueKeys(from: &entries) }
        var (kept, start) = (0, 0)
        for run in PostingIndex.runs(in: entries, longerThan: options.maxPostings) + [entries.count..<entries.count] {
            for entry in entries[run] { isCovered[entry.row] = false }
            for index in start..<run.lowerBound { entries[kept + index - start] = entries[index] }
            kept += run.lowerBound - start
            start = run.upperBound
        }
        entries.removeLast(entries.count - kept)
        (index, self.isCovered) = (PostingIndex(entries), isCovered)
    }

    /// Packs the low byte of each code into vectors, and starts a new vector for each row.
    private static func lowBytes(of codes: [UInt32], width: Int) -> [Bytes] {
        let vectorsPerRow = (width + Bytes.scalarCount - 1) / Bytes.scalarCount
        var vectors = [Bytes](repeating: .zero, count: codes.count / width * vectorsPerRow)
        vectors.withUnsafeMutableBytes { bytes in
            for row in 0..<codes.count / width {
                let start = row * vectorsPerRow * Bytes.scalarCount
                for column in 0..<width {
                    bytes[start + column] = UInt8(truncatingIfNeeded: codes[row * width + column])
                }
            }
        }
        return vectors
    }

    func match(_ block: EncodedRows, scratch isSeen: UnsafeMutableBufferPointer<UInt32>, into sink: inout MatchSink) {
        let blockRanks = Self.lowBytes(of: block.codes, width: encoder.columns.count)
        guard let index else {
            rows.withUnsafeBufferPointer { rows in
                for row in 0..<block.count where !sink.isRedundant[row] {
                    compare(row, of: block, ranks: blockRanks, with: rows, into: &sink)
                }
            }
            return
        }
        let count = encoder.keys.countPerRow
        let starts = [Int].tabulating(block.count + 1) { $0 * count }
        var candidates: [UInt32] = []
        index.forEachRow(keys: encoder.keys.keys(of: block), starts: starts) { row, postings in
            guard !sink.isRedundant[row] else { return }
            if candidates.count < postings.count { candidates = Array(postings) }
            candidates.withUnsafeMutableBufferPointer { candidates in
                var distinct = 0
                ranks.withUnsafeBufferPointer { ranks in
                    for query in postings {
                        prefetch_cache_line(ranks.baseAddress! + Int(query) &* vectorsPerRow)
                        candidates[distinct] = query
                        distinct &+= 1 &- Int(exchange(&isSeen[Int(query)], with: 1))
                    }
                }
                let found = UnsafeBufferPointer(rebasing: candidates[..<distinct])
                for query in found { isSeen[Int(query)] = 0 }
                compare(row, of: block, ranks: blockRanks, with: found, into: &sink)
            }
        }
    }

    private func compare(
        _ row: Int, of block: EncodedRows, ranks blockRanks: [Bytes], with candidates: UnsafeBufferPointer<UInt32>,
        into sink: inout MatchSink
    ) {
        let (maxDifferences, divisor, vectorCount) = (
            encoder.keys.maxDifferences, encoder.distanceDivisor, vectorsPerRow
        )
        let (bounds, reportsDistantRows) = (sink.bounds, reportsDistantRows)
        ranks.withUnsafeBufferPointer { ranks in
            blockRanks.withUnsafeBufferPointer { blockRanks in
                tolerances.withUnsafeBufferPointer { tolerances in
                    let own = blockRanks.baseAddress! + row * vectorCount
                    let (ranks, tolerances) = (ranks.baseAddress!, tolerances.baseAddress!)
                    for candidate in candidates {
                        let query = Int(candidate)
                        let other = ranks + query &* vectorCount
                        let maxSum = reportsDistantRows ? (bounds.distance(of: query) &+ 1) &* divisor : 0
                        var (sum, differences, vector) = (0, 0, 0)
                        repeat {
                            let part = Self.compare(own[vector], other[vector], tolerances: tolerances[vector])
                            sum &+= part.distance
                            differences &+= part.differences
                            vector &+= 1
                        } while vector < vectorCount && (sum < maxSum || differences <= maxDifferences)
                        guard sum < maxSum || differences <= maxDifferences else { continue }
                        var match = TwinMatch(
                            query: query, row: row, content: block.contents[row], distance: sum / divisor)
                        if differences <= maxDifferences { countDifferences(of: &match, in: block) }
                        sink.add(match)
                    }
                }
            }
        }
    }

    /// Returns the distance of 16 cells, and the number of those whose ranks differ beyond the tolerance.
    @inline(__always)
    private static func compare(_ a: Bytes, _ b: Bytes, tolerances: Bytes) -> (distance: Int, differences: Int) {
        let gap = select(a &- b, where: a .> b, else: b &- a)
        let differs = gap .> tolerances
        let ofCategories = select(Bytes(repeating: CellEncoder.categoryDistance), where: differs, else: .zero)
        let distances = unsafeBitCast(select(ofCategories, where: tolerances .== Bytes.zero, else: gap), to: Words.self)
        let ones = unsafeBitCast(select(Bytes(repeating: 1), where: differs, else: .zero), to: Words.self)
        // A multiplication adds up the lanes of a word in its highest lane.
        let evenBytes = Words(repeating: 0x00FF_00FF_00FF_00FF)
        let pairs = (distances & evenBytes) &+ (distances &>> 8 & evenBytes)
        return (
            Int(((pairs.x &+ pairs.y) &* 0x0001_0001_0001_0001) >> 48),
            Int(((ones.x &+ ones.y) &* 0x0101_0101_0101_0101) >> 56)
        )
    }

    /// With assertions, as in the test build, `replacing(with:where:)` stays a loop that is a hundred times slower.
    @inline(__always)
    private static func select(_ chosen: Bytes, where mask: SIMDMask<Bytes.MaskStorage>, else other: Bytes) -> Bytes {
        let mask = unsafeBitCast(mask, to: Words.self)
        let words = unsafeBitCast(chosen, to: Words.self) & mask | unsafeBitCast(other, to: Words.self) & ~mask
        return unsafeBitCast(words, to: Bytes.self)
    }

    /// Counts by the whole codes, because different categories can have the same rank.
    @inline(never)
    private func countDifferences(of match: inout TwinMatch, in block: EncodedRows) {
        let width = encoder.columns.count
        var (differences, exactDifferences, lostBits) = (0, 0, 0.0)
        for column in 0..<width {
            let (a, b) = (queries.codes[match.query * width + column], block.codes[match.row * width + column])
            guard a != b else { continue }
            exactDifferences += 1
            lostBits += encoder.columns[column].entropy
            match.editedColumn = encoder.columns[column].index
            let isNear = abs(Int(a & 0xFF) - Int(b & 0xFF)) <= CellEncoder.tolerance
            if !isNear || !encoder.columns[column].isNumeric { differences += 1 }
        }
        if differences <= encoder.keys.maxDifferences { match.differences = differences }
        if exactDifferences <= encoder.keys.maxDifferences {
            (match.exactDifferences, match.lostBits) = (exactDifferences, Int(lostBits.rounded(.up)))
        }
    }
}
