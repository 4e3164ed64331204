internal import DatasetReader
internal import MapReduce

/// The first rows of some tables in `CanonicalOrder`, which are the same wherever the rows lie.
struct RowSample {
    /// Holds the sampled rows. On one machine it holds all others too, so nothing may be computed from whole columns.
    let data: MeasuredData
    /// For each population, the sampled rows of its table in canonical order.
    let rows: [[Int]]
    /// For each population, the number of rows that the sample was drawn from.
    let available: [Int]
}

/// The rows of one table that a sample is drawn from.
struct Population {
    /// The rows of one part that belong to the population, in ascending order, and the hashes that order them.
    struct Candidates {
        /// Nil for all rows.
        var rows: [Int]?
        let hashes: [UInt64]
        /// The size of each row, if samples are limited by size. Rows with equal hashes must have equal sizes.
        var sizes: [Int]?

        func row(_ index: Int) -> Int { rows?[index] ?? index }
    }

    /// Identifies `table` and `candidates`. Samples from the same population share one shuffle.
    let name: String
    /// An index into the splits; one more than the last for the reference.
    let table: Int
    var candidates: (MeasuredData) -> Candidates
    /// The number of rows to sample, if it differs from that of the other populations.
    var limit: Int? = nil

    /// All rows of a split, ordered by all of their cells.
    static func rows(of split: Int) -> Population {
        Population(name: "rows.\(split)", table: split) { Candidates(hashes: $0.rowHashes(split)) }
    }

    /// Some rows of a split, in the same order.
    ///
    /// - Parameter areIncluded: Returns one element for each row that a part has of the split.
    static func rows(of split: Int, named name: String, areIncluded: @escaping (MeasuredData) -> [Bool]) -> Population {
        Population(name: "\(name).\(split)", table: split) { part in
            let hashes = part.rowHashes(split)
            let areIncluded = areIncluded(part)
            let rows = hashes.indices.filter { areIncluded[$0] }
            return Candidates(rows: rows, hashes: rows.map { hashes[$0] })
        }
    }
}

extension PartitionedData {
    /// Samples up to `limit` rows from each population, and brings them to one task.
    ///
    /// - Parameters:
    ///   - maxSize: A population's sample ends with the row at which its `sizes` reach this sum. This limits the rows
    ///     that are sent, so it does not apply on one machine.
    ///   - distinct: Whether only the first row with each hash counts.
    ///   - columns: The columns that are needed, or nil for all.
    func sample(
        _ name: String, from populations: [Population], limit: Int, maxSize: Int = .max, distinct: Bool = false,
        columns: Set<String>? = nil
    ) throws -> Gathered<RowSample> {
        guard !parts.job.isLocal else {
            return parts.gathered().map { data in
                let samples = populations.map { data.sample(from: $0, limit: $0.limit ?? limit, distinct: distinct) }
                return RowSample(data: data, rows: samples.map(\.rows), available: samples.map(\.available))
            }
        }
        let populations = populations.map { population in
            var shared = population
            shared.candidates = { part in
                self.oncePerPart("population.\(population.name)") { population.candidates(part) }
            }
            return shared
        }
        let selections = try populations.mapTogether {
            try SampleSelection(from: $0, in: parts, limit: $0.limit ?? limit, maxSize: maxSize, distinct: distinct)
        }
        let pieces = parts.map { part -> [SamplePiece] in
            let chosen = try zip(populations, selections).map { try $1.rows(in: part, from: $0) }
            var rows: [Int: Set<Int>] = [:]
            for (population, chosen) in zip(populations, chosen) {
                rows[population.table, default: []].formUnion(chosen.map(\.row))
            }
            let ranks = zip(populations, chosen).map { population, chosen in
                Packed(
                    chosen.map { SamplePiece.Rank(key: $0.key, address: part.address(population.table, row: $0.row)) })
            }
            let packed = PackedRows(rows.mapValues { $0.sorted() }, of: part.input, columns: columns)
            return [SamplePiece(rows: packed, ranks: ranks)]
        }
        return pieces.gathered("sample.\(name)", piece: { $0[0] }, merge: { $0 }).map { [outline, settings] pieces in
            let data = MeasuredData(Dataset(joining: pieces.map(\.rows), of: outline), of: outline, settings: settings)
            let rows = populations.indices.map { index in
                pieces.flatMap { $0.ranks[index].elements }.sorted { ($0.key, $0.address) < ($1.key, $1.address) }
                    .map { data.row(at: $0.address)! }
            }
            return RowSample(data: data, rows: rows, available: selections.map(\.available))
        }
    }

    /// Samples up to `limit` rows from a population, and leaves them in their parts, in no particular order.
    func sampleInPlace(from population: Population, limit: Int) throws -> Partitioned<(MeasuredData, rows: [Int])> {
        guard !parts.job.isLocal else {
            return parts.map { ($0, $0.sample(from: population, limit: limit, distinct: false).rows) }
        }
        let selection = try SampleSelection(from: population, in: parts, limit: limit, distinct: false)
        return parts.map { ($0, try selection.rows(in: $0, from: population).map(\.row)) }
    }
}

/// The sampled rows of one part.
private struct SamplePiece: Codable {
    struct Rank: BitwiseCopyable {
        /// The row's key in the canonical order.
        let key: UInt64
        let address: RowAddress
    }

    let rows: PackedRows
    /// By population.
    let ranks: [Packed<Rank>]
}

extension MeasuredData {
    fileprivate func sample(from population: Population, limit: Int, distinct: Bool) -> (rows: [Int], available: Int) {
        if !distinct, population.name == Population.rows(of: population.table).name {
            let order = canonicalOrder(population.table, limit: limit)
            return (order.prefix(limit).map { Int($0) }, splits[population.table].rowCount)
        }
        let candidates = population.candidates(self)
        var isCopy = [Bool](repeating: false, count: candidates.hashes.count)
        let order = CanonicalOrder.indices(candidates.hashes) { isCopy[$0] = distinct }.filter { !isCopy[Int($0)] }
        return (order.prefix(limit).map { candidates.row(Int($0)) }, order.count)
    }
}
