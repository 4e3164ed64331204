internal import Consensus
internal import QuorumCore

/// Label Studio's regions of recordings, relations, rankers, and choices that differ by task.
extension FormResponse {
    /// A segment for each label of a region, in milliseconds of the recording.
    static func segments(in region: JSONTree, of question: SegmentQuestion) throws(CellError) -> [JSONTree] {
        let value = region["value"]
        guard let start = value?["start"]?.lenientNumber, let end = value?["end"]?.lenientNumber, start > -1,
            start <= end,
            end < 1e6, let labels = value?["labels"]?.elements, !labels.isEmpty
        else { throw CellError("a region has no label, or impossible times") }
        let (from, to) = (Int((max(0, start) * 1000).rounded()), Int((end * 1000).rounded()))
        return question.value(of: labels.map { TimedSegment(start: from, end: to, track: $0.cell) }).elements ?? []
    }

    /// - Parameters:
    ///   - ends: The region of each span or segment.
    ///   - dropped: Gets a reason for each relation that is left out of the answer.
    static func relations(
        in regions: [JSONTree], of question: QuestionSettings, between ends: [JSONTree], dropped: inout [Message]
    )
        throws(CellError) -> String?
    {
        guard ends.allSatisfy({ $0["id"] != nil }) else {
            throw CellError("its regions have no IDs, so their relations are missing; export the full JSON")
        }
        let positions = Dictionary(zip(ends.map { $0["id"]?.cell }, 0...), uniquingKeysWith: min)
        var links: [JSONTree] = []
        for relation in regions where relation["type"]?.text == "relation" {
            guard let from = positions[relation["from_id"]?.cell], let to = positions[relation["to_id"]?.cell] else {
                dropped.append(Message("it links something that is no part of \"\(question.on ?? "")\""))
                continue
            }
            var labels: [JSONTree?] = relation["labels"]?.elements ?? []
            guard labels.isEmpty || question.hasLabels else { throw CellError("the form's relations have no labels") }
            guard !labels.isEmpty || question.labels.count < 2 else {
                dropped.append(Message("it has no label"))
                continue
            }
            if labels.isEmpty { labels = [question.labels.first.map(JSONTree.string)] }
            let direction = relation["direction"]?.text
            let pairs =
                direction == "bi" ? [(from, to), (to, from)] : direction == "left" ? [(to, from)] : [(from, to)]
            for (from, to) in pairs {
                for label in labels {
                    var link = ["from": JSONTree(integer: from), "to": JSONTree(integer: to)]
                    link["label"] = label
                    links.append(.object(link))
                }
            }
        }
        // The rest would say that nothing is related, which is the opposite of what the person meant.
        if links.isEmpty, let reason = dropped.last { throw CellError("none of its relations can be taken: \(reason)") }
        return links.isEmpty ? nil : JSONTree.array(links).json
    }

    /// The relations of doccano and Prodigy, which give the spans that they link.
    static func relations(
        _ links: [ExportedResponse.Link], of question: QuestionSettings, between ends: [LabeledSpan], in text: String?,
        dropped: inout [Message]
    ) throws(CellError) -> String? {
        func id(of end: JSONTree?) -> JSONTree {
            let span = end.flatMap { try? ExportedAnswer.spans([$0], in: text).first }
            return span.flatMap(ends.firstIndex).map { JSONTree(integer: $0) } ?? .null
        }
        let regions = links.map { link -> JSONTree in
            let labels = [link.label].compactMap { $0.map(JSONTree.string) }
            return .object([
                "type": .string("relation"), "from_id": id(of: link.from), "to_id": id(of: link.to),
                "labels": .array(labels),
            ])
        }
        let parts = ends.indices.map { JSONTree.object(["id": JSONTree(integer: $0)]) }
        return try relations(in: regions, of: question, between: parts, dropped: &dropped) ?? "[]"
    }

    /// The items that were ranked or chosen, or with `each` the bucket of every item.
    static func values(in result: JSONTree, of question: QuestionSettings, among items: [LabelStudioItem])
        throws(CellError) -> [String?]
    {
        func position(_ name: JSONTree) throws(CellError) -> Int {
            let path = (name.elements ?? [name]).map(\.cell)
            guard let index = items.firstIndex(where: { $0.path == path }) else {
                throw CellError("an answer to \"\(question.name)\" names an item that the task does not have")
            }
            return index
        }
        // `_` holds the items that are in no bucket.
        let buckets = (result["ranker"]?.members ?? [:]).filter { $0.key != "_" }
        if question.each != nil {
            var values: [String?] = items.map { _ in nil }
            for (bucket, names) in buckets {
                for name in names.elements ?? [] { values[try position(name)] = bucket }
            }
            return values
        }
        guard buckets.count < 2 else {
            throw CellError("\"\(question.name)\" has buckets; ask for a label of each item")
        }
        let names = buckets.values.first ?? result["choices"] ?? result
        let chosen = try (names.elements ?? [names]).map(position).map { JSONTree(integer: $0) }
        return [question.kind == .classification && chosen.count < 2 ? chosen.first?.json : JSONTree.array(chosen).json]
    }
}
