internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// The search of `SimilarRows` as shuffles, which finds the same pairs.
///
/// 1. Parts send one text of each class to its shard, a bucket that has one range of keys.
/// 2. Shards sketch their texts, and send the bands and passages to the buckets of their hashes.
/// 3. Texts with the same band or passage become candidates, which go to the shards of both texts.
/// 4. The shard of the first text sends it to that of the second, which verifies the pair.
///
/// The members of an oversized bucket stay where they are. Only its pool is gathered, and the leaders go to the members.
struct ShardedSearch {
    /// The rows of each shard's classes, sorted by key.
    let tallies: Partitioned<[LabelTally]>
    let graph: Partitioned<SimilarityGraph>
    let hasOversizedBuckets: Deferred<Bool>
    /// The number of near-duplicate pairs of classes.
    let nearPairCount: Deferred<Int>

    init(_ parts: Partitioned<KeyedPart>, of data: PartitionedData, scope: SimilarityScope) {
        let (splits, threads) = (data.splits.count, data.settings.threads)
        let boilerplate = Self.boilerplate(parts, rowCount: data.rowCount, scope: scope)
        let tallies = parts.map(LabelTally.all).combinedByKey("\(scope.rawValue).rows", maxLabels: .max)
        let shards = parts.map { ClassTexts($0, texts: $0.data.similarityTexts(scope)) { 0..<$0.count } }
            .shuffled("\(scope.rawValue).texts", divide: { $0.divided(among: $1) }, merge: { ClassTexts(joining: $0) })
            .enumerated().map { ShardTexts($0.element.texts, shard: $0.number) }

        let postings = shards.zip(tallies).zip(boilerplate).map { shard, boilerplate in
            let splits = shard.1.byKey.map { Set($0.lazy.map(\.split)).sorted() }
            return ShardPostings(shard.0, splits: splits, boilerplate: boilerplate, threads: threads)
        }
        let lists = postings.map(\.bands).shuffledByKey("\(scope.rawValue).bands")
            .zip(postings.map(\.passages).shuffledByKey("\(scope.rawValue).passages"))
            .map { PostingLists(bands: $0, passages: $1) }
        hasOversizedBuckets = lists.reduce("\(scope.rawValue).oversized") { $0.oversizedBuckets.count }.map { $0 > 0 }

        let candidates = lists.map(\.candidates).sentToShards("\(scope.rawValue).candidates", of: \.a, \.b)
            .map(Candidate.selected).enumerated()
        let firstTexts = candidates.map { shard, all in all.filter { $0.a.shard == shard } }.zip(shards)
            .sentWithTexts("\(scope.rawValue).candidate_texts", text: \.a) { candidate, _ in candidate.b.shard }
        let secondTexts: Partitioned<ShardTexts>
        let leaders: Partitioned<([Leader], ShardTexts)>
        // This is known from the round that sends the candidates, before anything below can run.
        if (try? hasOversizedBuckets.get()) == false {
            // A shard then sends itself the few texts that it will verify, and is not read again.
            secondTexts = candidates.map { shard, all in all.map(\.b).filter { $0.shard == shard } }.zip(shards)
                .sentWithTexts("\(scope.rawValue).second_texts", text: { $0 }, to: { (text: TextID, _) in text.shard })
                .map(\.1)
            leaders = secondTexts.map { _ in ([], ShardTexts(joining: [])) }
        } else {
            secondTexts = shards
            leaders = Self.leaders(lists, shards: shards, boilerplate: boilerplate, threads: threads, scope: scope)
        }
        let verified = firstTexts.zip(leaders).zip(secondTexts.zip(boilerplate)).map { received, own in
            let (candidates, leaders) = received
            return VerifiedPair.all(
                in: own.0, candidates: candidates.0, leaders: leaders.0,
                others: ShardTexts(joining: [candidates.1, leaders.1]), boilerplate: own.1, threads: threads)
        }

        let pairs = verified.sentToShards("\(scope.rawValue).pairs", of: \.a, \.b).enumerated()
        nearPairCount = pairs.reduce("\(scope.rawValue).pair_count") { shard, pairs in
            pairs.count { !$0.isContainment && $0.a.shard == shard }
        }
        graph = Self.graph(pairs, tallies: tallies, splits: splits, scope: scope)
        self.tallies = tallies
    }

    /// Detects boilerplate in one task, and sends it to all shards.
    private static func boilerplate(
        _ parts: Partitioned<KeyedPart>, rowCount: Int, scope: SimilarityScope
    ) -> Partitioned<BoilerplateShingles?> {
        parts.map { part in
            ClassTexts(part, texts: part.data.similarityTexts(scope)) {
                BoilerplateShingles.sampledRows(of: $0, rowCount: rowCount)
            }
        }
        .shuffled(
            "\(scope.rawValue).sample", divide: { sample, _ in sample.texts.count == 0 ? [:] : [0: sample] },
            merge: { ClassTexts(joining: $0) }
        )
        .map { BoilerplateShingles([$0.texts], rowCount: rowCount) }
        .shuffled(
            "\(scope.rawValue).boilerplate",
            divide: { (found, buckets) -> [Int: BoilerplateShingles] in
                guard let found else { return [:] }
                return Dictionary(uniqueKeysWithValues: (0..<buckets.count).map { ($0, found) })
            }, merge: { $0.first })
    }

    /// The leaders of the oversized buckets that each shard has texts in.
    private static func leaders(
        _ lists: Partitioned<PostingLists>, shards: Partitioned<ShardTexts>,
        boilerplate: Partitioned<BoilerplateShingles?>, threads: Int, scope: SimilarityScope
    ) -> Partitioned<([Leader], ShardTexts)> {
        let pools = lists.map(\.pools).sent("\(scope.rawValue).pools") { member, _ in member.text.shard }.zip(shards)
            .sentWithTexts("\(scope.rawValue).pool_texts", text: \.text) { $1.bucket(of: $0.key) }
        let receivers = lists.map(\.oversizedBuckets).sent("\(scope.rawValue).pool_shards") { $1.bucket(of: $0.key) }
        return pools.zip(receivers.zip(boilerplate)).map { pools, other in
            (Leader.all(from: pools.0, texts: pools.1, for: other.0, boilerplate: other.1, threads: threads), pools.1)
        }.sentWithTexts("\(scope.rawValue).leaders", text: \.text) { leader, _ in leader.shard }
    }

    /// Sends the rows of each class to the shards of its neighbours.
    private static func graph(
        _ pairs: Partitioned<(number: Int, element: [VerifiedPair])>, tallies: Partitioned<[LabelTally]>, splits: Int,
        scope: SimilarityScope
    ) -> Partitioned<SimilarityGraph> {
        let own = pairs.zip(tallies)
        let neighbours = own.map { pairs, tallies -> [Int: [LabelTally]] in
            var wanted: [Int: Set<Int>] = [:]
            for pair in pairs.element where pair.a.shard != pair.b.shard {
                let (text, other) = pair.a.shard == pairs.number ? (pair.a, pair.b) : (pair.b, pair.a)
                wanted[other.shard, default: []].insert(text.index)
            }
            let classes = tallies.byKey
            return wanted.mapValues { $0.sorted().flatMap { classes[$0] } }
        }.shuffled(
            "\(scope.rawValue).neighbours", divide: { byShard, _ in byShard.mapValues { Packed($0) } },
            merge: { [0: $0.flatMap(\.elements)] })
        return own.zip(neighbours).map { own, neighbours in
            SimilarityGraph(own.0.element, shard: own.0.number, own: own.1, neighbours: neighbours[0]!, splits: splits)
        }
    }
}

extension [LabelTally] {
    /// The runs of tallies with the same key.
    fileprivate var byKey: [ArraySlice<LabelTally>] {
        let starts = indices.filter { $0 == 0 || self[$0].key != self[$0 - 1].key }
        return zip(starts, starts.dropFirst() + [count]).map { self[$0..<$1] }
    }
}
