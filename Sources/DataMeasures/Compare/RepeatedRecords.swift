internal import DatasetReader
internal import MapReduce

// Rows are compared without their identifiers, and in a table of few values chance then explains the matches. Chance
// cannot explain rows that are equal in the identifier too, unless each split numbers its own rows from the same start.

extension PartitionedData {
    /// Two splits are numbered independently if this many of their common identifiers name different rows.
    private static let minReusedIdentifiers = 10.0

    /// Returns the definition that adds the identifier to `variant`, if two splits have copies by that definition.
    ///
    /// - Parameter other: The second split, or the same one to look for duplicates within it.
    func repeatedRecords(_ variant: RowEquality, in split: Int, and other: Int) throws -> RowEquality? {
        guard let identifier = roles.recordIdentifier, hasColumn(identifier) else { return nil }
        let records: RowEquality = variant == .features ? .recordFeatures : .records
        let equalRecords = equalPairs(records)
        guard split != other else { return try equalRecords.get()[split][split] > 0 ? records : nil }
        let equalRows = equalPairs(records.withoutIdentifier)
        let forms = identifierForms(identifier)
        let equalIdentifiers = valueCounts(identifier).reduce("equal_pairs.identifiers") { values in
            Self.pairs(in: values.count, splits: values.counts.count) { values.counts[$1][$0] }
        }
        let copies = try equalRecords.get()[split][other]
        guard copies > 0 else { return nil }
        let common = try equalIdentifiers.get()[split][other]
        let areRowNumbers = try forms.get()[split].areRowNumbers && forms.get()[other].areRowNumbers
        guard areRowNumbers || common - copies >= Self.minReusedIdentifiers else { return records }
        let allPairs = Double(splits[split].rowCount) * Double(splits[other].rowCount)
        let expected = try common * equalRows.get()[split][other] / allPairs
        // Sorted splits are alike at equal positions, so row numbers must also name equal rows most of the time.
        let areCopies =
            ChanceMatches.exceeds(Int(copies), expected: expected) && (!areRowNumbers || 2 * copies > common)
        return areCopies ? records : nil
    }

    /// The number of pairs of equal rows, by the splits of the two rows.
    func equalPairs(_ variant: RowEquality) -> Deferred<[[Double]]> {
        groupedRows(variant).reduce("equal_pairs.\(variant)") { rows in
            Self.pairs(in: rows.count, splits: rows.splitCount, size: rows.size)
        }
    }

    private static func pairs(in groups: Int, splits: Int, size: (_ group: Int, _ split: Int) -> Int) -> [[Double]] {
        (0..<splits).map { split in
            (0..<splits).map { other in
                (0..<groups).reduce(0) { pairs, group in
                    let own = Double(size(group, split))
                    return pairs + (split == other ? own * (own - 1) / 2 : own * Double(size(group, other)))
                }
            }
        }
    }
}
