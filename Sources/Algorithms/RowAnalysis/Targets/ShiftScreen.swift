internal import CoreAlgorithms
internal import Statistics
package import TextSimilarity

/// A cheap form of `ShiftScan`, which looks at every row of a large split and says where the scan should look.
///
/// For a label, the screen learns the mean label of each word or of each column's bins, and adds up those of a row.
/// Alternate blocks of rows learn for each other, so a row is not predicted from its neighbours. For a target text, it
/// uses the words that the input shares with it, and their lengths.
package struct ShiftScreen: Sendable {
    /// What a row's input consists of.
    package enum Inputs: Sendable {
        case words(PackedTexts)
        /// By column, each cell's bin.
        case bins([[UInt8]])
    }

    package enum Targets: Sendable {
        /// Negative for missing labels.
        case classes([Int32])
        case numbers([Double])
        case texts(PackedTexts)
    }

    /// A label as a point. Of more classes than dimensions, each gets a random corner.
    private typealias Point = SIMD8<Float>

    private static let blockLength = 256
    private static let wordBuckets = 1 << 16
    /// A word's mean is taken as if so many more rows had the mean label.
    private static let priorRows: Float = 5
    private static let maxMeanRunLength = 50
    private static let numberBins = 16
    private static let rowsForBins = 2000

    private let inputs: Inputs
    private let targets: Targets
    private let maxTextBytes: Int

    /// - Parameter maxTextBytes: Only the start of a longer text is read.
    /// - Precondition: If the targets are texts, so are the inputs.
    package init(inputs: Inputs, targets: Targets, maxTextBytes: Int) {
        (self.inputs, self.targets, self.maxTextBytes) = (inputs, targets, maxTextBytes)
    }

    /// The quantile bin of each number. Missing ones have a bin of their own.
    package static func bins(of numbers: [Double]) -> [UInt8] {
        let sample = stride(from: 0, to: numbers.count, by: numbers.count / rowsForBins + 1).map { numbers[$0] }
        let sorted = RadixSort.sorted(sample.filter { !$0.isNaN })
        let quantiles = sorted.isEmpty ? QuantileBins(edges: []) : QuantileBins(sorted, bins: numberBins)
        return .tabulating(numbers.count) { numbers[$0].isNaN ? .max : UInt8(quantiles.bin(of: numbers[$0])) }
    }

    /// The bin of each category. Categories beyond the 256th share one with others.
    package static func bins(of codes: [Int32]) -> [UInt8] {
        .tabulating(codes.count) { UInt8(truncatingIfNeeded: codes[$0]) }
    }

    /// Whether the targets of some rows change often enough for a shift to matter, unlike in a file sorted by class.
    package func targetsVary(in rows: Range<Int>) -> Bool {
        guard case .classes(let codes) = targets else { return true }
        return zip(codes[rows], codes[rows].dropFirst()).count(where: !=) * Self.maxMeanRunLength >= rows.count
    }

    /// Learns from some consecutive rows, and searches them.
    ///
    /// - Returns: The stretches that seem shifted, and how well the screen tells targets, as `ShiftScan.strength` does.
    package func search(_ rows: Range<Int>, offsets: [Int], minZ: Double)
        -> (stretches: [ShiftScan.Stretch], strength: Double)
    {
        guard let fits = fits(of: rows) else { return ([], 0) }
        let found = ShiftFits.stretches(of: [fits], in: 0..<rows.count, offsets: offsets, minZ: minZ)
        return (found.map { $0.moved(by: rows.lowerBound) }, fits.strength)
    }

    private func fits(of rows: Range<Int>) -> ShiftFits? {
        let labels: [Point?]
        switch targets {
        case .texts(let targets):
            guard case .words(let inputs) = inputs else { return nil }
            return textFits(of: rows, inputs, targets)
        case .classes(let codes): labels = codes[rows].map { $0 < 0 ? nil : Self.point(ofClass: $0) }
        case .numbers(let numbers):
            labels = SampleColumn("", numbers: Array(numbers[rows])).ranks.map {
                $0.isNaN ? nil : Point(repeating: Float($0))
            }
        }
        let points = Self.centred(labels)
        let predictions = Self.centred(Self.predictions(of: points, from: features(of: rows)))
        return Self.fits(rowCount: rows.count) { Double((predictions[$0] * points[$1]).sum()) }
    }

    /// Subtracts the mean of the nearby points, because a slow trend says nothing about a shift.
    private static func centred(_ points: [Point?]) -> [Point] {
        var centred = [Point](repeating: .zero, count: points.count)
        for rows in points.indices.blocks(of: blockLength / 2) {
            let mean =
                points[rows].reduce(Point.zero) { $0 + ($1 ?? .zero) } / Float(max(1, points[rows].count { $0 != nil }))
            for row in rows { centred[row] = (points[row] ?? mean) - mean }
        }
        return centred
    }

    private static func point(ofClass code: Int32) -> Point {
        var point = Point.zero
        let signs = ByteHash.hash(word: UInt64(code), seed: 0)
        for lane in point.indices {
            point[lane] = code < Point.scalarCount ? (lane == code ? 1 : 0) : (signs >> lane & 1 == 0 ? 0.35 : -0.35)
        }
        return point
    }

    @inline(__always)
    private static func fits(rowCount: Int, _ fit: (_ row: Int, _ other: Int) -> Double) -> ShiftFits {
        ShiftFits(
            standardising: ShiftFits.measuredOffsets.map { offset in
                .tabulating(rowCount) { $0 + offset >= 0 && $0 + offset < rowCount ? fit($0, $0 + offset) : .nan }
            })
    }

    // MARK: - Labels

    /// For each of some rows, the buckets of its words or cells.
    private struct Features {
        var buckets: [UInt16] = []
        var starts = [0]

        subscript(row: Int) -> Range<Int> { starts[row]..<starts[row + 1] }
    }

    private func features(of rows: Range<Int>) -> Features {
        switch inputs {
        case .words(let texts): return words(of: rows, in: texts)
        case .bins(let all):
            let columns = all.prefix(Self.wordBuckets >> 8)
            let buckets = [UInt16](count: rows.count * columns.count) { buckets in
                for (column, bins) in columns.enumerated() {
                    for (index, bin) in bins[rows].enumerated() {
                        buckets[index * columns.count + column] = UInt16(column << 8) | UInt16(bin)
                    }
                }
            }
            return Features(buckets: buckets, starts: (0...rows.count).map { $0 * columns.count })
        }
    }

    private func words(of rows: Range<Int>, in texts: PackedTexts) -> Features {
        var (features, hasher) = (Features(), WordHasher())
        texts.withCells { cells in
            for row in rows {
                let cell = cells[row]
                let rest = cell.dropFirst(maxTextBytes).drop { $0 & 0xC0 == 0x80 }
                hasher.read(.init(rebasing: cell[..<rest.startIndex]))
                features.buckets += hasher.words.lazy.map { UInt16(truncatingIfNeeded: $0) }
                features.starts.append(features.buckets.count)
            }
        }
        return features
    }

    private static func predictions(of points: [Point], from features: Features) -> [Point] {
        func half(of row: Int) -> Int { row / blockLength & 1 }
        var means = [Point](repeating: .zero, count: 2 * wordBuckets)
        var counts = [Float](repeating: priorRows, count: 2 * wordBuckets)
        for row in points.indices {
            for bucket in features.buckets[features[row]] {
                means[half(of: row) * wordBuckets + Int(bucket)] += points[row]
                counts[half(of: row) * wordBuckets + Int(bucket)] += 1
            }
        }
        for index in means.indices { means[index] /= counts[index] }
        return points.indices.map { row in
            let start = (1 - half(of: row)) * wordBuckets
            return features.buckets[features[row]].reduce(.zero) { $0 + means[start + Int($1)] }
        }
    }

    // MARK: - Texts

    /// A set of words, as 512 bits.
    private typealias WordSet = SIMD8<UInt64>

    /// Words that occur more often than once in so many rows tell nothing.
    private static let rowsPerCommonWord = 10

    private func textFits(of rows: Range<Int>, _ inputs: PackedTexts, _ targets: PackedTexts) -> ShiftFits? {
        let sets = [inputs, targets].map { Self.rareWords(words(of: rows, in: $0)) }
        let scales = sets.map { $0.map { 1 / Double(max(1, Self.count(of: $0))).squareRoot() } }
        let ranks = [inputs, targets].map { texts in
            SampleColumn("", numbers: texts.withCells { cells in rows.map { Double(cells[$0].count) } }).ranks
        }
        let telling = [
            Self.fits(rowCount: rows.count) {
                Double(Self.count(of: sets[0][$0] & sets[1][$1])) * scales[0][$0] * scales[1][$1]
            },
            Self.fits(rowCount: rows.count) { -abs(ranks[0][$0] - ranks[1][$1]) },
        ].filter(\.isTelling)
        guard var sum = telling.first else { return nil }
        for fits in telling.dropFirst() { sum.add(fits) }
        return sum
    }

    private static func rareWords(_ words: Features) -> [WordSet] {
        var counts = [Int32](repeating: 0, count: wordBuckets)
        for bucket in words.buckets { counts[Int(bucket)] += 1 }
        let rowCount = words.starts.count - 1
        return (0..<rowCount).map { row in
            var set = WordSet.zero
            for bucket in words.buckets[words[row]] where counts[Int(bucket)] <= rowCount / rowsPerCommonWord {
                set[Int(bucket >> 6 & 7)] |= 1 << UInt64(bucket & 63)
            }
            return set
        }
    }

    @inline(__always)
    private static func count(of words: WordSet) -> Int { Int(words.nonzeroBitCount.wrappedSum()) }
}

extension ShiftScan.Stretch {
    /// The same stretch among rows that are numbered from `start`.
    package func moved(by start: Int) -> Self {
        Self(rows: rows.lowerBound + start...rows.upperBound + start, offset: offset, z: z)
    }
}
