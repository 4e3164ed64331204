/// Groups texts that are equal or differ by only a few bytes.
///
/// The similarity of two texts is `1 − distance / longerLength`, using the Levenshtein distance of their UTF-8 bytes.
/// Texts are visited by descending frequency, then in input order. Each joins the group with the most similar
/// **leader** or becomes the leader of a new group. Every member is therefore similar to its leader, and groups cannot
/// grow by chaining.
///
/// The search is exact for up to `maxExhaustive` distinct texts. Leaders are indexed by their three-byte blocks: an
/// edit destroys at most one block, so a text within `k` edits of a leader with `b` blocks contains at least `b − k` of
/// them (Gravano et al. 2001). Larger inputs use MinHash (`TrigramIndex`), which misses some pairs near the threshold.
package struct SimilarTexts {
    /// Texts with more bytes than this are grouped only with equal texts.
    package static let maxComparedBytes = 4000
    /// The default number of distinct texts up to which the search is exact.
    package static let maxExhaustive = 20_000
    package static let defaultMaxSteps = 1_000_000_000

    package struct Grouping: Sendable {
        /// The ascending indices of each group of two or more texts. Larger groups come first, then earlier ones.
        package let groups: [[Int]]
        /// Whether the search ran out of steps. If so, the remaining texts were grouped only by equality.
        package let isPartial: Bool
    }

    private let minSimilarity: Double
    private let maxSteps: Int
    private let isExhaustive: Bool
    private var leaders: [Leader] = []
    /// The leaders that contain each block, listed once per occurrence.
    private var leadersOfBlock: [UInt32: [Int32]] = [:]
    /// Leaders that can match without sharing a block, such as very short ones.
    private var unfilterableLeaders: [Int32] = []
    /// The index of leaders when the search is not exhaustive.
    private var trigramIndex: TrigramIndex
    private var steps = 0
    private var isPartial = false
    /// Scratch space: the number of blocks each leader shares with the current text.
    private var sharedBlocks: [Int32] = []

    /// A group: its leader's text and the input indices of all its members.
    private struct Leader {
        let text: [UInt8]
        var items: [Int]
    }

    private init(minSimilarity: Double, maxSteps: Int, isExhaustive: Bool) {
        self.minSimilarity = minSimilarity
        self.maxSteps = maxSteps
        self.isExhaustive = isExhaustive
        trigramIndex = TrigramIndex(minSimilarity: minSimilarity)
    }

    /// - Parameters:
    ///   - texts: The normalised texts.
    ///   - minSimilarity: A value in 0.5...1. At 1, only equal texts are grouped.
    ///   - maxGroupSize: Larger sets of similar texts are split into several groups.
    ///   - maxSteps: The work limit, in steps of 64 edit-distance cells. The default takes a few seconds.
    ///   - maxExhaustive: The number of distinct texts up to which the search is exact. Above it, 100,000 texts take a
    ///     few seconds.
    /// - Complexity: O(*n*) for equal texts. At worst O(*d*²) for *d* distinct texts, limited by `maxSteps`.
    package static func groups(
        of texts: [String], minSimilarity: Double, maxGroupSize: Int, maxSteps: Int = defaultMaxSteps,
        maxExhaustive: Int = maxExhaustive
    ) -> Grouping {
        precondition((0.5...1).contains(minSimilarity) && maxGroupSize >= 2)
        let distinct = exactGroups(texts)
        var search = SimilarTexts(
            minSimilarity: minSimilarity, maxSteps: maxSteps, isExhaustive: distinct.count <= maxExhaustive)
        var complete: [[Int]] = []
        for items in distinct {
            for start in stride(from: 0, to: items.count, by: maxGroupSize) {
                let part = Array(items[start..<min(start + maxGroupSize, items.count)])
                if part.count == maxGroupSize || minSimilarity == 1 {
                    complete.append(part)
                } else {
                    search.add(Array(texts[part[0]].utf8), part, maxGroupSize: maxGroupSize)
                }
            }
        }
        let groups = (complete + search.leaders.map { $0.items.sorted() }).filter { $0.count > 1 }.sorted {
            $0.count == $1.count ? $0[0] < $1[0] : $0.count > $1.count
        }
        return Grouping(groups: groups, isPartial: search.isPartial)
    }

    /// Groups the indices of equal texts, most frequent first, then earliest.
    private static func exactGroups(_ texts: [String]) -> [[Int]] {
        var groupIndices: [String: Int] = [:]
        var groups: [[Int]] = []
        for (item, text) in texts.enumerated() {
            if let index = groupIndices[text] {
                groups[index].append(item)
            } else {
                groupIndices[text] = groups.count
                groups.append([item])
            }
        }
        return groups.sorted { $0.count == $1.count ? $0[0] < $1[0] : $0.count > $1.count }
    }

    /// Adds `items`, which all have this text, to the closest leader's group or to a new one.
    private mutating func add(_ text: [UInt8], _ items: [Int], maxGroupSize: Int) {
        let isOutOfSteps = steps >= maxSteps
        guard text.count <= Self.maxComparedBytes, !isOutOfSteps else {
            // Give the text its own group, and leave it out of the index.
            if isOutOfSteps { isPartial = true }
            leaders.append(Leader(text: text, items: items))
            sharedBlocks.append(0)
            return
        }
        let keys = isExhaustive ? [] : trigramIndex.keys(of: text)
        if let leader = closest(to: text, keys, joining: items.count, maxGroupSize: maxGroupSize) {
            leaders[leader].items += items
        } else {
            addLeader(text, keys, items)
        }
    }

    private mutating func addLeader(_ text: [UInt8], _ keys: [UInt32], _ items: [Int]) {
        let leader = Int32(leaders.count)
        leaders.append(Leader(text: text, items: items))
        sharedBlocks.append(0)
        guard isExhaustive else { return trigramIndex.add(leader, keys: keys) }
        let blocks = text.count / 3
        for block in 0..<blocks {
            leadersOfBlock[text.trigram(at: block * 3), default: []].append(leader)
        }
        // The longest text that could match allows the most edits.
        if blocks <= edits(allowedFor: Int(Double(text.count) / minSimilarity) + 1) {
            unfilterableLeaders.append(leader)
        }
    }

    /// Returns the most similar leader that reaches `minSimilarity` and has room for `count` more members.
    private mutating func closest(to text: [UInt8], _ keys: [UInt32], joining count: Int, maxGroupSize: Int) -> Int? {
        var matcher = EditDistance.BitParallel(from: text)
        defer { steps += matcher.steps }
        var best: (leader: Int, distance: Int, longer: Int)?
        for candidate in candidates(for: text, keys) {
            let leader = leaders[candidate]
            let longer = max(text.count, leader.text.count)
            guard leader.items.count + count <= maxGroupSize,
                let distance = matcher.distance(to: leader.text, limit: edits(allowedFor: longer))
            else { continue }
            // Compare relative distances by cross-multiplying. The earlier, more frequent leader wins a tie.
            if let best, distance * best.longer >= best.distance * longer { continue }
            best = (candidate, distance, longer)
        }
        return best?.leader
    }

    /// Returns the leaders that may be similar to a text, in ascending order.
    private mutating func candidates(for text: [UInt8], _ keys: [UInt32]) -> [Int] {
        guard isExhaustive else { return candidates(sharing: keys, length: text.count) }
        var touched: [Int32] = []
        if text.count >= 3 {
            for trigram in Set((0...text.count - 3).map { text.trigram(at: $0) }) {
                for leader in leadersOfBlock[trigram] ?? [] {
                    if sharedBlocks[Int(leader)] == 0 { touched.append(leader) }
                    sharedBlocks[Int(leader)] += 1
                }
            }
        }
        var found = Set(unfilterableLeaders.map { Int($0) })
        for leader in touched {
            let length = leaders[Int(leader)].text.count
            let needed = length / 3 - edits(allowedFor: max(length, text.count))
            if Int(sharedBlocks[Int(leader)]) >= needed { found.insert(Int(leader)) }
            sharedBlocks[Int(leader)] = 0
        }
        return found.sorted()
    }

    /// Returns the leaders of compatible length that share a band key, in ascending order.
    private mutating func candidates(sharing keys: [UInt32], length: Int) -> [Int] {
        var found: [Int] = []
        var hits = 0
        let maxHits = (maxSteps - steps) / Self.stepsPerIndexHit
        trigramIndex.forEachText(sharing: keys) { leader in
            hits += 1
            let other = leaders[leader].text.count
            if sharedBlocks[leader] == 0, abs(other - length) <= edits(allowedFor: max(other, length)) {
                sharedBlocks[leader] = 1
                found.append(leader)
            }
            return hits < maxHits
        }
        for leader in found { sharedBlocks[leader] = 0 }
        steps += hits * Self.stepsPerIndexHit
        return found.sorted()
    }

    /// The cost of one index hit, in edit-distance steps.
    private static let stepsPerIndexHit = 4

    /// Returns the largest edit distance at which two texts still reach `minSimilarity`.
    ///
    /// - Parameter longer: The byte count of the longer text.
    private func edits(allowedFor longer: Int) -> Int { Int((1 - minSimilarity) * Double(longer) + 1e-9) }
}
