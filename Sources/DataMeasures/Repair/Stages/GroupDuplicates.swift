internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

extension Cleaning {
    /// One of several equal rows.
    struct Copy: BitwiseCopyable {
        let address: RowAddress
        /// See `CopyRule.spellings(in:)`.
        let spelling: UInt64
    }

    /// A set of equal rows.
    struct Group: BitwiseCopyable {
        var kept: Copy
        /// The stratum of the kept row.
        var stratum: Int
        /// The output split that the kept row is in, or that its time belongs to.
        var home: Int
        /// The sum of the rows' hashes, which orders groups independently of row order. Only dividing needs it.
        var tieBreaker: UInt64
    }

    /// Brings equal rows together, and chooses the one that is kept.
    func groupDuplicates(_ parts: Partitioned<KeyedPart>) -> Partitioned<KeyTable<Group>> {
        parts.map(groups).shuffledByKey("clean.groups", merge: merge)
    }

    private func groups(in part: KeyedPart) -> KeyTable<Group> {
        let hashes = rules.divides ? part.data.portableRowHashes : nil
        let strata = rules.strata.codes(part.data)
        let spellings = rules.copyRule.spellings(in: part.data)
        var groups = KeyTable<Group>(capacity: part.rowCount)
        for (index, split) in part.data.splits.enumerated() {
            let periods = rules.divides ? rules.periods?.periods(in: split) : nil
            for row in 0..<split.rowCount {
                let group = Group(
                    kept: Copy(address: part.data.address(index, row: row), spelling: spellings[index][row]),
                    stratum: Int(strata?[row] ?? 0),
                    home: periods?[row] ?? index,
                    tieBreaker: ByteHash.hash(word: hashes?[row] ?? 0, seed: rules.division.seed))
                groups.add(group, for: part.key(index, row)!) { merge(&$0, $1) }
            }
        }
        return groups
    }

    private func merge(_ group: inout Group, _ other: Group) {
        if rules.prefers(other.kept.address, to: group.kept.address) {
            (group.kept, group.stratum, group.home) = (other.kept, other.stratum, other.home)
        }
        group.tieBreaker &+= other.tieBreaker
    }
}
