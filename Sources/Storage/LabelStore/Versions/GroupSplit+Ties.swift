internal import QuorumCore

extension GroupSplit {
    /// Assigns groups to splits, and treats groups that are tied, directly or through others, as one.
    ///
    /// Tied groups that had different splits move to the earliest of them, usually train. So nothing that a model was
    /// trained on enters a later test set.
    static func assign(
        _ groups: [(name: String, examples: Int)], ratios: SplitRatios, seed: UInt64,
        keeping previous: [String: Split], tying clusters: [[String]], among allowed: [Split] = Split.allCases
    ) -> [String: Split] {
        guard !clusters.isEmpty else {
            return assign(groups, ratios: ratios, seed: seed, keeping: previous, among: allowed)
        }
        let leaders = leaders(of: clusters)
        var sizes: [String: Int] = [:]
        var kept: [String: Split] = [:]
        for (name, examples) in groups {
            let leader = leaders[name] ?? name
            sizes[leader, default: 0] += examples
            if let split = previous[name] { kept[leader] = min(split, kept[leader] ?? split) }
        }
        let merged = sizes.map { (name: $0.key, examples: $0.value) }.sorted { $0.name < $1.name }
        let splits = assign(merged, ratios: ratios, seed: seed, keeping: kept, among: allowed)
        return Dictionary(uniqueKeysWithValues: groups.map { ($0.name, splits[leaders[$0.name] ?? $0.name] ?? .train) })
    }

    /// Maps each tied group to the first name among those that it is connected with.
    static func leaders(of clusters: [[String]]) -> [String: String] {
        var clustersOfGroup: [String: [Int]] = [:]
        for (index, cluster) in clusters.enumerated() {
            for name in cluster { clustersOfGroup[name, default: []].append(index) }
        }
        var leaders: [String: String] = [:]
        var visited: Set<Int> = []
        for leader in clustersOfGroup.keys.sorted() where leaders[leader] == nil {
            var pending = [leader]
            while let name = pending.popLast() {
                guard leaders.updateValue(leader, forKey: name) == nil else { continue }
                for index in clustersOfGroup[name, default: []] where visited.insert(index).inserted {
                    pending += clusters[index]
                }
            }
        }
        return leaders
    }
}
