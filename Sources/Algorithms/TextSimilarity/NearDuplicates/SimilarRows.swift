internal import CoreAlgorithms

/// Finds near-duplicate and contained texts within and across splits.
///
/// Rows with identical shingles form an equivalence class (unrelated to class labels). MinHash bands and shared
/// passages propose candidate pairs of classes, and each pair is verified on its exact shingle sets. Boilerplate, such
/// as a common prompt, is excluded.
package struct SimilarRows: Sendable {
    package struct Pair: Sendable {
        /// The two classes. In a containment pair, `a` is the shorter text.
        package let a: Int32
        package let b: Int32
        /// Jaccard similarity, or the share of `a` that is in `b`.
        package let similarity: Double

        package init(a: Int32, b: Int32, similarity: Double) { (self.a, self.b, self.similarity) = (a, b, similarity) }
    }

    /// The class of each row, by split, or -1 if the row has no text.
    package let classOfRow: [[Int32]]
    /// The number of rows in each class, by split.
    package let sizes: [[Int32]]
    /// The pairs with a Jaccard similarity of at least 0.8, sorted by class.
    package let near: [Pair]
    /// The other pairs in which at least 90 % of one text is contained in the other.
    package let contained: [Pair]
    /// Whether any LSH bucket was too large for all of its pairs to be verified.
    package let hasOversizedBuckets: Bool

    package var classCount: Int { sizes.first?.count ?? 0 }

    /// - Parameter texts: The texts of each split.
    package init(_ texts: [PackedTexts], threads: Int) {
        let boilerplate = BoilerplateShingles(texts, rowCount: texts.reduce(0) { $0 + $1.count })
        let sketches = Sketches(texts, boilerplate: boilerplate, threads: threads)
        let classes = ContentClasses(sketches.contentHashes, rowCounts: texts.map(\.count))
        classOfRow = classes.classOfRow
        sizes = classes.sizes
        // Only the first row of each class takes part in the search.
        let members = (0..<Int32(sketches.count)).filter { classes.isFirst[Int(sketches.rows[Int($0)])] }
        let bands = BandIndex(sketches, members: members, threads: threads)
        var candidates = PassageIndex(sketches, members: members, threads: threads).pairs
        candidates += bands.pairs
        candidates.sortUnique()

        var isCandidate = [Bool](repeating: false, count: sketches.count)
        for pair in candidates {
            isCandidate[Int(pair >> 32)] = true
            isCandidate[Int(pair & 0xFFFF_FFFF)] = true
        }
        for sketch in bands.oversizedBuckets.joined() { isCandidate[Int(sketch)] = true }
        let sets = ShingleSets(
            sketches, texts, wanted: members.filter { isCandidate[Int($0)] }, boilerplate: boilerplate, threads: threads
        )
        var verification = Verification(sets: sets, sketches: sketches) { classes.flat[Int($0)] }
        for pair in candidates { verification.compare(Int32(pair >> 32), Int32(pair & 0xFFFF_FFFF)) }
        for bucket in bands.oversizedBuckets {
            // Sort by content hash, so that the choice of leaders does not depend on the order of the rows.
            let byContent = bucket.sorted {
                sketches.contentHashes[Int(sketches.rows[Int($0)])]
                    < sketches.contentHashes[Int(sketches.rows[Int($1)])]
            }
            verification.compareWithLeaders(byContent) { candidate in
                classes.sizes.indices.filter { classes.sizes[$0][Int(candidate)] > 0 }
            }
        }
        (near, contained) = verification.finished()
        hasOversizedBuckets = !bands.oversizedBuckets.isEmpty
    }
}

/// Groups rows by content hash. Classes are numbered in order of first appearance.
private struct ContentClasses {
    private(set) var classOfRow: [[Int32]] = []
    private(set) var sizes: [[Int32]] = []
    /// The class of each row, with all splits concatenated.
    private(set) var flat: [Int32] = []
    /// Whether each row of `flat` is the first of its class.
    private(set) var isFirst: [Bool] = []

    init(_ contents: [UInt64], rowCounts: [Int]) {
        var classOfContent = KeyNumbers(capacity: contents.count)
        flat.reserveCapacity(contents.count)
        isFirst.reserveCapacity(contents.count)
        for content in contents {
            guard content != 0 else {
                flat.append(-1)
                isFirst.append(false)
                continue
            }
            let next = Int32(classOfContent.count)
            let classIndex = Int32(classOfContent.insert(content))
            flat.append(classIndex)
            isFirst.append(classIndex == next)
        }
        var start = 0
        for count in rowCounts {
            classOfRow.append(Array(flat[start..<start + count]))
            start += count
        }
        sizes = classOfRow.map { rows in
            var sizes = [Int32](repeating: 0, count: classOfContent.count)
            for classIndex in rows where classIndex >= 0 { sizes[Int(classIndex)] += 1 }
            return sizes
        }
    }
}
