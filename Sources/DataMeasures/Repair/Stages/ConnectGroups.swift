internal import CoreAlgorithms
internal import MapReduce

extension Cleaning {
    /// Finds the component of each group. Most groups are related to nothing, and have no entry.
    ///
    /// - Parameter dropped: The groups that connect nothing.
    func connectGroups(
        _ traits: Traits, without dropped: Partitioned<KeyTable<RowAddress>>?
    ) throws -> Partitioned<KeyTable<RowKey>> {
        var links = traits.links
        if let dropped {
            links = links.zip(dropped).map { links, dropped in links.filter { dropped[$0.group] == nil } }
        }
        let pairs = traits.similarTexts?.pairs ?? links.map { _ in [] }
        let within = links.zip(pairs).map { BucketComponents($0, similarTexts: $1) }
        guard !isLocal else { return within.map(\.roots) }
        // Buckets that have the same trait are connected in the bucket of that trait.
        let across = within.map(\.firstLinks).shuffled("clean.first_links") { (link: Link) in link.trait.low }
            .map { BucketComponents($0) }
        return try within.zip(across).map { $0.edges + $1.edges }.connectedComponents("clean.components")
            .map { KeyTable($0.lazy.map { ($0.node, $0.root) }) }.shuffledByKey("clean.members")
    }
}

/// The components that the links of one bucket form. The nodes are groups, and texts that are similar to another.
private struct BucketComponents {
    /// For each node that is connected to another, the node that stands for its component.
    let roots: KeyTable<RowKey>
    private let nodes: [RowKey]
    /// The first node with each trait, as an index into `nodes`.
    private let holders: KeyTable<Int32>

    init(_ links: [Cleaning.Link], similarTexts: [GraphEdge] = []) {
        var index = KeyIndex(capacity: links.count)
        var holders = KeyTable<Int32>(capacity: links.count)
        var edges = similarTexts.map { (Int32(index.insert($0.a)), Int32(index.insert($0.b))) }
        for (node, text) in index.keys.enumerated() { holders.add(Int32(node), for: text) }
        for link in links {
            holders.add(Int32(index.insert(link.group)), for: link.trait) { first, node in edges.append((first, node)) }
        }
        (roots, nodes, self.holders) = (Self.roots(of: index.keys, edges: edges), index.keys, holders)
    }

    /// One link for each trait.
    var firstLinks: [Cleaning.Link] { holders.entries.map { Cleaning.Link(group: nodes[Int($1)], trait: $0) } }

    /// The fewest edges that form the same components.
    var edges: [GraphEdge] { roots.entries.compactMap { node, root in node == root ? nil : GraphEdge(node, root) } }

    private static func roots(of nodes: [RowKey], edges: [(Int32, Int32)]) -> KeyTable<RowKey> {
        var sets = UnionFind(count: nodes.count)
        var isConnected = [Bool](repeating: false, count: nodes.count)
        for (a, b) in edges where a != b {
            sets.union(a, b)
            (isConnected[Int(a)], isConnected[Int(b)]) = (true, true)
        }
        let connected = nodes.indices.filter { isConnected[$0] }
        return KeyTable(zip(connected.lazy.map { nodes[$0] }, connected.map { nodes[Int(sets.find(Int32($0)))] }))
    }
}
