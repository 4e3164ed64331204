internal import MapReduce

extension Cleaning {
    /// Finds the groups that share a trait with a row of a preserved split, or have a similar text, and names that row.
    ///
    /// These groups are dropped, so relations through other rows do not count.
    func findPreservedRelatives(_ traits: Traits) throws -> Partitioned<KeyTable<RowAddress>>? {
        guard rules.isPreserved.contains(true) else { return nil }
        var preserved = traits.preserved
        if let similar = traits.similarTexts {
            traits.links.zip(preserved).sendEarly("clean.links.sent")
            preserved =
                try similar.lacksPairs.get()
                ? preserved.spread(throughClustersOf: similar.pairs)
                : preserved.spread("clean.neighbours", along: similar.pairs)
        }
        let found = preserved.lookUp("clean.relatives", keys: traits.links.map { $0.map(\.trait) })
        return traits.links.zip(found).map { links, preserved in
            var relatives = KeyTable<RowAddress>()
            for link in links { if let row = preserved[link.trait] { relatives.add(row, for: link.group) } }
            return relatives
        }
    }
}

extension Partitioned where Element == KeyTable<RowAddress> {
    /// Passes the row of each trait on to its direct neighbours.
    fileprivate func spread(
        _ name: String, along edges: Partitioned<[GraphEdge]>,
        merge: @escaping (inout RowAddress, RowAddress) -> Void = { _, _ in }
    ) -> Partitioned<Element> {
        zip(edges, lookUp(name, keys: edges.map(\.nodes))).map { own, edges, found in
            var rows = own
            for edge in edges {
                if let row = found[edge.a] { rows.add(row, for: edge.b, merge: merge) }
                if let row = found[edge.b] { rows.add(row, for: edge.a, merge: merge) }
            }
            return rows
        }.shuffledByKey(name, merge: merge)
    }

    /// Gives all traits of a cluster the first row that any of them has.
    fileprivate func spread(throughClustersOf edges: Partitioned<[GraphEdge]>) throws -> Partitioned<Element> {
        let spokes = try edges.connectedComponents("clean.clusters").map { $0.map { GraphEdge($0.node, $0.root) } }
        return spread("clean.to_roots", along: spokes) { $0 = min($0, $1) }
            .spread("clean.from_roots", along: spokes) { $0 = min($0, $1) }
    }
}

extension [GraphEdge] {
    /// The distinct ends of the edges.
    fileprivate var nodes: [RowKey] {
        var nodes = KeyIndex()
        for edge in self {
            nodes.insert(edge.a)
            nodes.insert(edge.b)
        }
        return nodes.keys
    }
}
