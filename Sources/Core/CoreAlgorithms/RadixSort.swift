/// A stable most-significant-digit radix sort on 64-bit keys.
///
/// It splits a large array once into pieces that fit the processor's cache, and each of those into about as many buckets
/// as it has elements. An insertion sort finishes.
@usableFromInline
package enum RadixSort {
    @inlinable static var maxInsertionCount: Int { 20 }
    @inlinable static var pieceLength: Int { 2048 }
    @inlinable static var maxDigitBits: Int { 16 }

    /// - Complexity: O(*n*).
    package static func sort(_ keys: inout [UInt64]) { sort(&keys) { $0 } }

    /// Returns the numbers in ascending order, with -0 converted to 0.
    ///
    /// - Precondition: No number is NaN.
    /// - Complexity: O(*n*).
    package static func sorted(_ numbers: [Double]) -> [Double] {
        var keys = [UInt64].tabulating(numbers.count) { SortKey.of(numbers[$0]) }
        sort(&keys)
        return .tabulating(keys.count) { SortKey.real(keys[$0]) }
    }

    /// Returns the indices that sort `keys` (a stable argsort).
    ///
    /// - Complexity: O(*n*).
    package static func sortedIndices(_ keys: [UInt64]) -> [Int32] {
        var entries = [(key: UInt64, index: Int32)].tabulating(keys.count) { (keys[$0], Int32($0)) }
        sort(&entries) { $0.key }
        return .tabulating(keys.count) { entries[$0].index }
    }

    /// Sorts stably by key.
    ///
    /// - Complexity: O(*n*).
    @inlinable @inline(__always)
    package static func sort<Element>(_ elements: inout [Element], by key: (Element) -> UInt64) {
        elements.withUnsafeMutableBufferPointer { all in
            guard all.count > maxInsertionCount else { return insertionSort(all, key) }
            let scratch = UnsafeMutableBufferPointer<Element>.allocate(capacity: all.count)
            defer { scratch.deallocate() }
            requestHugePages(scratch.baseAddress, all.count * MemoryLayout<Element>.stride)
            var unsorted = [all.indices]
            while let range = unsorted.popLast() {
                distribute(UnsafeMutableBufferPointer(rebasing: all[range]), through: scratch, key) {
                    unsorted.append(range.lowerBound + $0.lowerBound..<range.lowerBound + $0.upperBound)
                }
            }
            insertionSort(all, key)
        }
    }

    /// Orders the elements by the leading bits in which they differ, and reports the buckets that need another round.
    @inlinable @inline(__always)
    static func distribute<Element>(
        _ elements: UnsafeMutableBufferPointer<Element>, through scratch: UnsafeMutableBufferPointer<Element>,
        _ key: (Element) -> UInt64, onLargeBucket: (Range<Int>) -> Void
    ) {
        var lowest = UInt64.max
        var highest = UInt64.min
        var misplaced = 0
        for element in elements {
            let key = key(element)
            misplaced &+= key < highest ? 1 : 0
            lowest = min(lowest, key)
            highest = max(highest, key)
        }
        guard misplaced > 0 else { return }
        let digitBits = min(maxDigitBits, 65 - elements.count.leadingZeroBitCount)
        let shift = max(0, 64 - (highest - lowest).leadingZeroBitCount - digitBits)
        let digitCount = Int((highest - lowest) &>> shift) + 1
        @inline(__always) func digit(_ element: Element) -> Int {
            Int(truncatingIfNeeded: (key(element) &- lowest) &>> shift)
        }

        // The size of each bucket, and later the place of its next element.
        let places = UnsafeMutableBufferPointer<Int>.allocate(capacity: digitCount)
        defer { places.deallocate() }
        places.initialize(repeating: 0)
        for element in elements { places[digit(element)] &+= 1 }
        let pieces = elements.count > 16 * pieceLength && shift > 0 ? joinIntoPieces(places) : []
        var start = 0
        for bucket in 0..<(pieces.last.map { Int($0) + 1 } ?? digitCount) {
            let size = places[bucket]
            if size > maxInsertionCount, shift > 0 { onLargeBucket(start..<start + size) }
            places[bucket] = start
            start &+= size
        }
        pieces.withUnsafeBufferPointer { pieces in
            for element in elements {
                let bucket = pieces.isEmpty ? digit(element) : Int(pieces[digit(element)])
                scratch.initializeElement(at: places[bucket], to: element)
                places[bucket] &+= 1
            }
        }
        elements.baseAddress!.moveUpdate(from: scratch.baseAddress!, count: elements.count)
    }

    /// Joins adjacent small buckets, because writing to thousands of places at once would miss the cache.
    ///
    /// - Parameter sizes: Those of the buckets. The first ones become those of the pieces.
    /// - Returns: The piece of each bucket.
    @usableFromInline
    static func joinIntoPieces(_ sizes: UnsafeMutableBufferPointer<Int>) -> [UInt16] {
        var piece = 0
        return .tabulating(sizes.count) { bucket in
            let size = exchange(&sizes[bucket], with: 0)
            if sizes[piece] > 0, sizes[piece] + size > pieceLength { piece += 1 }
            sizes[piece] += size
            return UInt16(piece)
        }
    }

    @inlinable @inline(__always)
    static func insertionSort<Element>(_ elements: UnsafeMutableBufferPointer<Element>, _ key: (Element) -> UInt64) {
        for index in elements.indices.dropFirst() where key(elements[index]) < key(elements[index &- 1]) {
            let element = elements[index]
            var place = index
            repeat {
                elements[place] = elements[place &- 1]
                place &-= 1
            } while place > 0 && key(element) < key(elements[place &- 1])
            elements[place] = element
        }
    }
}
