internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Finds the inputs that occur in several subsets: held-out rows in the training data of another subset, or any
/// rows of two subsets if none has training data.
///
/// Only equal inputs count, and versions of the same examples are never compared.
struct SharedInputs: Sendable {
    struct Overlap: Equatable, Sendable {
        let subset: String
        /// The first of the subsets that have the same inputs.
        let other: String
        let rows: Int
    }

    private struct Member {
        let name: String
        let variant: String
        /// The hashes of the inputs that a model may be trained on, and of those that it may be tested on.
        let training: [UInt64]
        let heldOut: [UInt64]
    }

    private var members: [Member] = []
    /// The subsets whose inputs are recordings, are elsewhere, or are too alike to tell rows apart.
    private(set) var uncompared: [String] = []
    private(set) var hasTraining = false

    mutating func skip(_ subset: String) { uncompared.append(subset) }

    mutating func add(_ dataset: Dataset, layout: DataLayout) {
        let schema = dataset.roles.schema
        let columns = schema.hasParts ? [schema.inputColumn].compactMap(\.self) : dataset.comparedInput.sorted()
        let hashes = dataset.splits.map { Self.hashes(of: columns, in: $0) }
        guard !columns.isEmpty, 2 * Set(hashes.joined()).count > dataset.splits.map(\.rowCount).reduce(0, +) else {
            return uncompared.append(layout.subset)
        }
        let isTraining = dataset.splits.map(\.isTraining)
        hasTraining = hasTraining || isTraining.contains(true)
        func inputs(ofTraining wanted: Bool) -> [UInt64] {
            zip(hashes, isTraining).filter { $1 == wanted }.flatMap(\.0)
        }
        members.append(
            Member(
                name: layout.subset, variant: layout.variant, training: inputs(ofTraining: true),
                heldOut: inputs(ofTraining: false)))
    }

    /// Rows without any input have no hash.
    private static func hashes(of columns: [String], in split: Dataset.Split) -> [UInt64] {
        var hashes = [UInt64](repeating: 0, count: split.rowCount)
        for column in columns.compactMap({ split.table[$0] }) {
            let text = column.asText()
            for (row, hash) in Column(name: "", storage: .utf8(text)).cellHashes.enumerated()
            where !column.isNull(row) && !text.range(row).isEmpty {
                hashes[row] = ByteHash.hash(word: hash, seed: hashes[row])
            }
        }
        return hashes.filter { $0 != 0 }
    }

    /// Whether any two subsets were compared.
    var hasPairs: Bool { Set(members.map(\.variant)).count < members.count }

    var hasVariants: Bool { Set(members.map(\.variant)).count > 1 }

    /// The subsets that have rows of others, the most affected first.
    var overlaps: [Overlap] {
        Dictionary(grouping: members, by: \.variant).values.filter { $0.count > 1 }.flatMap(overlaps)
            .sorted { ($1.rows, $0.subset) < ($0.rows, $1.subset) }
    }

    private func overlaps(among members: [Member]) -> [Overlap] {
        // Two owners are enough to name one that is not the subset itself.
        var owners: [UInt64: (first: Int32, second: Int32)] = [:]
        for (index, member) in zip(Int32(0)..., members) {
            for hash in hasTraining ? member.training : member.heldOut {
                let known = owners[hash] ?? (index, index)
                owners[hash] = known.first == known.second ? (known.first, index) : known
            }
        }
        return zip(Int32(0)..., members).compactMap { index, member in
            let others = member.heldOut.compactMap { hash in
                owners[hash].flatMap { $0.first != index ? $0.first : $0.second != index ? $0.second : nil }
            }
            return others.min().map { Overlap(subset: member.name, other: members[Int($0)].name, rows: others.count) }
        }
    }
}

extension Dataset.Split {
    var isTraining: Bool { name.lowercased().hasPrefix("train") }
}
