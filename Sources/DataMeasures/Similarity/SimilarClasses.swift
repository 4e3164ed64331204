internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// The near-duplicate and contained texts of a dataset, on one machine or in parts.
///
/// A class is a set of identical texts, not a label. A cluster is a set of classes linked as near duplicates.
struct SimilarClasses {
    /// Two classes that are near duplicates, or of which `a` is contained in `b`.
    struct Pair {
        let a: RowKey
        let b: RowKey
        let isContainment: Bool
    }

    /// The key of each row's class.
    let parts: Partitioned<KeyedPart>
    let graph: Partitioned<SimilarityGraph>
    /// Whether too many texts were similar for all of their pairs to be verified.
    let hasOversizedBuckets: Deferred<Bool>
    /// Nil on one machine, where `SimilarRows` searches.
    private let search: ShardedSearch?
    private let splitCount: Int
    private let scope: SimilarityScope

    /// - Precondition: `data.outcomeWithoutProse()` is nil.
    init(_ data: PartitionedData, scope: SimilarityScope = .inputs) {
        self.scope = scope
        splitCount = data.splits.count
        guard !data.parts.job.isLocal else {
            search = nil
            parts = data.parts.map { KeyedPart(whole: $0, groups: $0.similarRows(scope).classOfRow) }
            graph = data.parts.map { SimilarityGraph($0.similarRows(scope), labels: $0.labelCodes) }
            hasOversizedBuckets = data.parts.reduce("\(scope.rawValue).oversized") {
                Single($0.similarRows(scope).hasOversizedBuckets)
            }
            .map(\.value)
            return
        }
        parts = data.parts.map { part in
            let keys = data.oncePerPart("\(scope.rawValue).keys") {
                part.similarityTexts(scope).map {
                    $0.contentHashes().map { $0.map { RowKey(high: $0.high, low: $0.low) } }
                }
            }
            return KeyedPart(part) { keys[$0][$1] }
        }
        let search = ShardedSearch(parts, of: data, scope: scope)
        (self.search, graph, hasOversizedBuckets) = (search, search.graph, search.hasOversizedBuckets)
    }

    /// Each verified pair once, in the bucket of its class `a` (`Buckets.range(of:)`).
    var pairs: Partitioned<[Pair]> {
        graph.map { graph in
            [(graph.near, false), (graph.contained, true)].flatMap { pairs, isContainment in
                pairs.filter(graph.owns).map {
                    Pair(
                        a: graph.rows.key(of: Int($0.a)), b: graph.rows.key(of: Int($0.b)), isContainment: isContainment
                    )
                }
            }
        }
    }

    /// The rows of some splits, grouped by cluster. Rows in other splits do not link clusters, and must be ignored.
    func clusters(in splits: [Int]) throws -> Partitioned<LabeledGroups> {
        guard let search else {
            return parts.map { [scope] in
                LabeledGroups(clustersOf: $0.data.similarRows(scope), in: splits, labels: $0.data.labelCodes)
            }
        }
        let name = "\(scope.rawValue).clusters.\(splits.map(String.init).joined(separator: "+"))"
        let edges = graph.map { graph in
            func occurs(_ textClass: Int32) -> Bool { splits.contains { graph.sizes[$0][Int(textClass)] > 0 } }
            return graph.near.filter { graph.owns($0) && occurs($0.a) && occurs($0.b) }.map {
                GraphEdge(graph.rows.key(of: Int($0.a)), graph.rows.key(of: Int($0.b)))
            }
        }
        let members = try edges.connectedComponents(name, edgeCount: try search.nearPairCount.get())
            .sent("\(name).members") { $1.range(of: $0.node) }
        let classes = search.tallies.zip(members.map(ComponentMember.roots))
        // A class without near duplicates is a cluster of its own, and stays in its bucket.
        let linked = classes.map { tallies, roots in
            tallies.compactMap { tally -> LabelTally? in
                guard splits.contains(tally.split), let root = roots[tally.key] else { return nil }
                var moved = tally
                moved.key = root
                return moved
            }
        }.combinedByKey("\(name).rows", maxLabels: 2)
        return classes.zip(linked).map { [splitCount] classes, linked in
            let (tallies, roots) = classes
            return LabeledGroups(tallies.filter { roots[$0.key] == nil } + linked, splits: splitCount)
        }
    }
}

extension LabeledGroups {
    /// Groups the rows of the whole dataset by cluster, leaving out clusters of one row.
    init(clustersOf similar: SimilarRows, in splits: [Int], labels: ValueCodes?) {
        let clusters = SimilarClusters(similar, splits: splits)
        let groups = similar.classOfRow.enumerated().map { split, classes in
            splits.contains(split) ? classes.map { clusters.duplicateCluster($0) ?? -1 } : []
        }
        self.init(groups, groupCount: similar.classCount, labels: labels)
    }
}
