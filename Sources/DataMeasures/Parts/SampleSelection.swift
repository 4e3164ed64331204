internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// The first rows of a population in `CanonicalOrder`, found without bringing the population together.
///
/// A row's key depends on how many earlier rows have the same hash. So each part sends how many rows it has with each
/// hash, and the bucket of a hash works out the keys of all of them.
struct SampleSelection {
    /// The rows with one hash within a stretch of consecutive rows.
    private struct Copies: BitwiseCopyable {
        let hash: UInt64
        let firstOrdinal: Int
        var count: Int32
        /// The size of each of the rows.
        let size: Int32
    }

    /// One selected row: the `copy`-th of the `Copies` that start at `firstOrdinal`.
    private struct Choice: BitwiseCopyable {
        let key: UInt64
        let firstOrdinal: Int
        let copy: Int32
        let size: Int32
    }

    private struct Choices: Mergeable {
        var all = Packed<Choice>()

        mutating func merge(_ other: Choices) { all.elements += other.all.elements }
    }

    /// A part sends at most this many entries for one hash, however its rows interleave with others. Beyond that, the
    /// sample has as many copies as on one machine, but not the same ones.
    private static let maxStretches = 256

    /// The number of rows that the sample is drawn from.
    let available: Int
    private let choices: Deferred<[Choice]>

    /// - Parameter maxSize: The selection ends with the row at which the population's `sizes` reach this sum.
    init(
        from population: Population, in parts: Partitioned<MeasuredData>, limit: Int, maxSize: Int = .max,
        distinct: Bool
    ) throws {
        let copies = parts.map { Self.copies(of: population, in: $0).all }
            .shuffled("sample_keys.\(population.name)") { (copies: Copies) in copies.hash }
            .map { $0.sorted { ($0.hash, $0.firstOrdinal) < ($1.hash, $1.firstOrdinal) } }
        let name = population.name + (distinct ? ".distinct" : "")
        available = try copies.reduce("sample_size.\(name)") { copies in
            distinct ? Set(copies.lazy.map(\.hash)).count : copies.reduce(0) { $0 + Int($1.count) }
        }.get()
        let bound = CanonicalOrder.keyBound(first: limit, of: available)
        let found = copies.reduce("sample_choices.\(name).\(limit)") {
            Self.choices($0, upTo: bound, distinct: distinct)
        }
        _ = try found.get()
        choices = found.map { found in
            let sorted = found.all.elements.sorted { ($0.key, $0.firstOrdinal) < ($1.key, $1.firstOrdinal) }
            var size = 0
            return Array(
                sorted.prefix(limit).prefix { choice in
                    defer { size += Int(choice.size) }
                    return size < maxSize
                })
        }
    }

    /// The selected rows that a part holds, with their keys.
    func rows(in part: MeasuredData, from population: Population) throws -> [(row: Int, key: UInt64)] {
        let split = part.input[table: population.table]
        let own = try choices.get().filter { split.row(withOrdinal: $0.firstOrdinal) != nil }
        guard !own.isEmpty else { return [] }
        let wanted = Dictionary(grouping: own, by: \.firstOrdinal)
        let (all, rows) = Self.copies(of: population, in: part)
        var start = 0
        return all.flatMap { copies in
            defer { start += Int(copies.count) }
            return wanted[copies.firstOrdinal, default: []].map { (rows[start + Int($0.copy)], $0.key) }
        }
    }

    /// Counts the copies in a part. Also returns their rows, in the same order.
    private static func copies(of population: Population, in part: MeasuredData) -> (all: [Copies], rows: [Int]) {
        let split = part.input[table: population.table]
        let candidates = population.candidates(part)
        var all: [Copies] = []
        var rows: [Int] = []
        var (lastStretch, stretches) = (0, 0)
        for index in RadixSort.sortedIndices(candidates.hashes) {
            let (hash, row) = (candidates.hashes[Int(index)], candidates.row(Int(index)))
            let ordinal = split.ordinal(row)
            // This difference changes wherever another part's rows lie in between.
            let stretch = ordinal - row
            if all.last?.hash != hash { stretches = 0 }
            if stretches > 0, stretch == lastStretch || stretches == maxStretches {
                all[all.count - 1].count += 1
            } else {
                stretches += 1
                let size = Int32(clamping: candidates.sizes?[Int(index)] ?? 0)
                all.append(Copies(hash: hash, firstOrdinal: ordinal, count: 1, size: size))
            }
            lastStretch = stretch
            rows.append(row)
        }
        return (all, rows)
    }

    /// - Parameter sorted: The copies in a bucket, by hash and then in the order of their rows.
    private static func choices(_ sorted: [Copies], upTo bound: UInt64, distinct: Bool) -> Choices {
        var choices = Choices()
        var earlier = 0
        for (index, copies) in sorted.enumerated() {
            if index > 0, sorted[index - 1].hash != copies.hash { earlier = 0 }
            for copy in 0..<(distinct ? (earlier == 0 ? 1 : 0) : copies.count) {
                let key = CanonicalOrder.key(of: copies.hash, copy: UInt64(earlier + Int(copy)))
                if key <= bound {
                    choices.all.elements.append(
                        Choice(key: key, firstOrdinal: copies.firstOrdinal, copy: copy, size: copies.size))
                }
            }
            earlier += Int(copies.count)
        }
        return choices
    }
}
