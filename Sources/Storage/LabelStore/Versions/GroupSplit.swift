internal import QuorumCore

/// Assigns whole groups to train, validation and test splits.
enum GroupSplit {
    /// Greedily assigns each group to the split that is furthest below its target size.
    ///
    /// Large groups go first, which keeps the splits close to their ratios. The seed shuffles groups of similar size
    /// (within a factor of two). Every split with a nonzero ratio gets at least one group if there are enough.
    ///
    /// - Parameters:
    ///   - groups: Unique group names with their numbers of examples.
    ///   - previous: Earlier assignments to preserve. Entries for other groups are ignored.
    ///   - allowed: The splits that share the groups, in proportion to their ratios.
    /// - Complexity: O(*n* log *n*) for *n* groups.
    static func assign(
        _ groups: [(name: String, examples: Int)], ratios: SplitRatios, seed: UInt64, keeping previous: [String: Split],
        among allowed: [Split] = Split.allCases
    ) -> [String: Split] {
        let allowedShare = allowed == Split.allCases ? 1 : allowed.reduce(0) { $0 + ratios.share(of: $1) }
        let total = Double(groups.reduce(0) { $0 + $1.examples }) / allowedShare
        let nonzeroSplits = allowed.filter { ratios.share(of: $0) > 0 }
        var deficits = Dictionary(
            uniqueKeysWithValues: Split.allCases.map { ($0, ratios.share(of: $0) * total) })
        var splits: [String: Split] = [:]
        var unassigned: [(name: String, examples: Int)] = []
        for group in groups {
            if let split = previous[group.name] {
                splits[group.name] = split
                deficits[split, default: 0] -= Double(group.examples)
            } else {
                unassigned.append(group)
            }
        }
        let ordered = largestFirst(unassigned, seed: seed)
        for group in ordered {
            // The earlier split wins a tie.
            let split = nonzeroSplits.max { (deficits[$0, default: 0], $1) < (deficits[$1, default: 0], $0) } ?? .train
            splits[group.name] = split
            deficits[split, default: 0] -= Double(group.examples)
        }
        fillEmpty(nonzeroSplits, from: ordered.reversed().map(\.name), &splits)
        return splits
    }

    /// Sorts by the bit length of the size, descending, and then by a seeded hash of the name.
    private static func largestFirst(
        _ groups: [(name: String, examples: Int)], seed: UInt64
    ) -> [(name: String, examples: Int)] {
        groups.map { group in
            var digest = NetstringDigest()
            digest.add(String(seed), group.name)
            return (group, magnitude: Int.bitWidth - group.examples.leadingZeroBitCount, hash: digest.hexadecimal)
        }
        .sorted { ($1.magnitude, $0.hash) < ($0.magnitude, $1.hash) }
        .map(\.0)
    }

    /// Gives each empty split a group from the split with the most groups, without emptying the donor.
    ///
    /// - Parameter names: The groups that may move, smallest first.
    private static func fillEmpty(_ nonzeroSplits: [Split], from names: [String], _ splits: inout [String: Split]) {
        for empty in nonzeroSplits where !splits.values.contains(empty) {
            var sizes: [Split: Int] = [:]
            for split in splits.values { sizes[split, default: 0] += 1 }
            let donors = Split.allCases.filter { sizes[$0, default: 0] > 1 }
                .sorted { (sizes[$1, default: 0], $0) < (sizes[$0, default: 0], $1) }
            for donor in donors {
                guard let name = names.first(where: { splits[$0] == donor }) else { continue }
                splits[name] = empty
                break
            }
        }
    }
}

extension SplitRatios {
    fileprivate func share(of split: Split) -> Double {
        switch split {
        case .train: train
        case .validation: validation
        case .test: test
        }
    }
}
