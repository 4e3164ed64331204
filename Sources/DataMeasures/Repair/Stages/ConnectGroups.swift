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
        let within = links.zip(pairs).map { Stars($0, similarTexts: $1) }
        // The centres that different buckets have for a trait are connected in the same way.
        let across = within.map { isLocal ? [] : $0.centres.entries.map { Link(group: $1, trait: $0) } }
            .shuffled("clean.centres") { (link: Link) in link.trait.low }.map { Stars($0) }
        return try within.zip(across).map { $0.edges + $1.edges }.connectedComponents("clean.components")
            .map { KeyTable($0.lazy.map { ($0.node, $0.root) }) }.shuffledByKey("clean.members")
    }
}

/// A graph that joins the groups with the same trait to the first of them, the centre.
private struct Stars {
    /// By trait.
    let centres: KeyTable<RowKey>
    let edges: [GraphEdge]

    /// - Parameter similarTexts: Edges between traits. Each of these traits is its own centre.
    init(_ links: [Cleaning.Link], similarTexts: [GraphEdge] = []) {
        var (centres, edges) = (KeyTable<RowKey>(capacity: links.count), similarTexts)
        for text in similarTexts.nodes { centres.add(text, for: text) }
        for link in links {
            centres.add(link.group, for: link.trait) { centre, group in
                if group != centre { edges.append(GraphEdge(centre, group)) }
            }
        }
        (self.centres, self.edges) = (centres, edges)
    }
}
