internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

extension Cleaning {
    /// Says that a row of a group has a trait.
    struct Link: BitwiseCopyable {
        let group: RowKey
        let trait: RowKey
    }

    struct Traits {
        let links: Partitioned<[Link]>
        /// A row of a preserved split for each trait that one has, in the bucket of the trait.
        let preserved: Partitioned<KeyTable<RowAddress>>
        /// Nil if texts are not compared.
        let similarTexts: SimilarTexts?
    }

    struct SimilarTexts {
        /// The traits of two texts that are near duplicates, or of which one contains the other.
        let pairs: Partitioned<[GraphEdge]>
        /// Whether too many texts were similar for all of their pairs to be found.
        let lacksPairs: Deferred<Bool>
    }

    /// Finds the traits of every group, and the texts that are similar.
    func collectTraits(_ parts: Partitioned<KeyedPart>) -> Traits {
        let classes = rules.comparesTexts ? SimilarClasses(data) : nil
        var texts = classes?.parts ?? data.parts.map { KeyedPart($0) { _, _ in nil } }
        if isLocal, rules.comparesTexts {
            texts = data.parts.map { whole in
                let similar = whole.similarRows(.inputs)
                let paired = (similar.near + similar.contained).flatMap { [$0.a, $0.b] }
                return sharedValues(similar.classOfRow, in: whole, including: paired)
            }
        }
        let found = parts.zip(texts).map { traits(of: $0, texts: $1) }
        // The copies of a row have the same links, which would all go to one task.
        let links = found.map { isLocal ? $0.links : Self.distinct($0.links) }
        return Traits(
            links: links.shuffled("clean.links") { (link: Link) in link.group.low },
            preserved: found.map(\.preserved).shuffledByKey("clean.preserved"),
            similarTexts: classes.map(similarTexts))
    }

    private struct PartTraits {
        var links: [Link] = []
        var preserved = KeyTable<RowAddress>()
    }

    // Tags keep the kinds of traits apart. The tag of a relation is its index.
    private var textTag: Int { rules.relations.count }
    private var resemblanceTag: Int { textTag + 1 }

    private var textScopes: [[Int]] { rules.scopes(foundBy: NearOverlap().id) }

    private func traits(of part: KeyedPart, texts: KeyedPart) -> PartTraits {
        var found = PartTraits()
        if !isLocal {
            found.links.reserveCapacity(part.rowCount * (rules.relations.count + (rules.comparesTexts ? 1 : 0)))
        }
        func add(_ trait: RowKey, scopes: [[Int]], split: Int, row: Int, dropsRows: Bool = true) {
            if rules.flagged != nil, rules.flag(of: part.data.address(split, row: row)) != nil { return }
            for scope in scopes[split] {
                found.links.append(Link(group: part.key(split, row)!, trait: trait.scoped(scope)))
                if dropsRows, rules.isPreserved[split] {
                    found.preserved.add(part.data.address(split, row: row), for: trait.scoped(scope))
                }
            }
        }
        for (tag, relation) in rules.relations.enumerated() {
            let dropsRows = relation.dropsRows
            let scopes = relation.scopes(rules)
            values(of: relation, in: part.data).forEachRow {
                add($0.tagged(tag), scopes: scopes, split: $1, row: $2, dropsRows: dropsRows)
            }
        }
        let textScopes = textScopes
        texts.forEachRow { add($0.tagged(textTag), scopes: textScopes, split: $1, row: $2) }
        let similarCheck = part.data.outline.pictureParts.isEmpty ? SemanticOverlap().id : PictureOverlap().id
        let similarScopes = rules.scopes(foundBy: similarCheck)
        for (number, rows) in (resemblances?.sets ?? []).enumerated() {
            for (split, row) in rows {
                add(RowKey(group: Int32(number)).tagged(resemblanceTag), scopes: similarScopes, split: split, row: row)
            }
        }
        return found
    }

    private func values(of relation: RowRelation, in part: MeasuredData) -> KeyedPart {
        isLocal ? sharedValues(relation.codes(in: part), in: part) : relation.keys(in: part)
    }

    /// One machine leaves out the values that only one row has. A preserved row needs them to be its own relative.
    private func sharedValues(_ codes: [[Int32]], in whole: MeasuredData, including kept: [Int32] = []) -> KeyedPart {
        var rows = [Int32](repeating: 0, count: Int(codes.joined().max() ?? 0) + 1)
        for code in codes.joined() where code >= 0 { rows[Int(code)] += 1 }
        for code in kept { rows[Int(code)] = .max }
        let shared = zip(codes, rules.isPreserved).map { codes, isPreserved in
            isPreserved ? codes : codes.map { $0 >= 0 && rows[Int($0)] > 1 ? $0 : -1 }
        }
        return KeyedPart(whole: whole, groups: shared)
    }

    private func similarTexts(_ classes: SimilarClasses) -> SimilarTexts {
        let scopes = Set(textScopes.joined()).sorted()
        var pairs = classes.pairs.map { pairs in
            scopes.flatMap { scope in
                pairs.map { GraphEdge($0.a.tagged(textTag).scoped(scope), $0.b.tagged(textTag).scoped(scope)) }
            }
        }
        // One machine finds the pairs in its part, and the later stages work on buckets.
        if isLocal { pairs = pairs.shuffled("clean.pairs") { (pair: GraphEdge) in pair.a.low } }
        return SimilarTexts(pairs: pairs, lacksPairs: classes.hasOversizedBuckets)
    }

    private static func distinct(_ links: [Link]) -> [Link] {
        KeyTable(links.lazy.map { ($0.group.adding($0.trait.high).adding($0.trait.low), $0) }).values
    }
}

extension RowKey {
    /// The key of a trait within one of `CleanRules.scopes`.
    fileprivate func scoped(_ scope: Int) -> RowKey { scope == 0 ? self : tagged(scope) }
}
