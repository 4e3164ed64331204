internal import QuorumCore
internal import TableIO

/// The output of Prodigy's `db-out`: a row for each time that an example was shown.
///
/// Binary recipes show an example once for each label or span. One person's decisions are joined to one answer.
struct ProdigyLayout: ExportLayout {
    private static let ownColumns: Set = [
        "answer", "accept", "label", "spans", "tokens", "options", "transcript", "user_input", "config", "relations",
        "audio_spans", "versions", "sessions",
    ]
    /// The interfaces in which a suggested span is accepted or rejected, and those in which spans only give context.
    private static let (binarySpanViews, contextSpanViews) = (["ner", "spans"], ["classification", "choice"])
    private static let binaryLabelViews = ["classification", "choice", "text", "html"]

    private let table: Table
    private let dataColumns: [Column]
    /// The labels that were accepted or rejected, or the one of them that the user chose.
    private var binaryLabels: Set<String> = []
    private var binaryQuestion = "label"

    static func matches(_ table: Table) -> Bool { table.has("_input_hash", "answer") }

    init(_ table: Table, question: String?) {
        self.table = table
        dataColumns = table.columns.filter { !Self.ownColumns.contains($0.name) && !$0.name.hasPrefix("_") }
        binaryLabels = Set((0..<table.rowCount).compactMap(binaryLabel))
        if let question, binaryLabels.contains(question) { (binaryLabels, binaryQuestion) = ([question], question) }
    }

    private func view(_ row: Int) -> String? { table.name(in: "_view_id", row) }

    /// Where there is something to choose or to mark, `label` is only a heading.
    private func binaryLabel(_ row: Int) -> String? {
        let hasChoices = ["options", "accept"].contains { table.value($0, row)?.elements?.isEmpty == false }
        guard !hasChoices, Self.binaryLabelViews.contains(view(row) ?? "classification") else { return nil }
        return table.name(in: "label", row)
    }

    func data(_ row: Int) -> [String: JSONTree]? {
        guard id(row) != nil, ["accept", "reject", "ignore"].contains(table.name(in: "answer", row)) else { return nil }
        return dataColumns.values(row).filter { name, value in name == "text" || value.text?.hasPrefix("data:") != true
        }
    }

    func id(_ row: Int) -> String? { table.value("_input_hash", row)?.lenientInteger.map { "prodigy-\($0)" } }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        // Older versions have only session IDs, which are named after annotators in multi-user setups.
        let name = table.name(in: "_annotator_id", row) ?? table.name(in: "_session_id", row)
        var response = ExportedResponse(row: row, .person(name))
        response.timestamp = Timestamp(exported: table.value("_timestamp", row))
        let verdict = table.name(in: "answer", row)
        if verdict == "ignore" {
            response.omission = "ignored"
        } else if let label = binaryLabel(row) {
            response.answers[binaryQuestion] = .decisions(
                accepted: verdict == "accept" ? [label] : [], rejected: verdict == "accept" ? [] : [label],
                areComplete: false)
            if !binaryLabels.contains(label) { response.omission = "it is about another label" }
        } else if verdict == "reject" {
            response.omission = "rejected"
        } else {
            addAnswers(to: &response, text: text)
        }
        return [response]
    }

    private func addAnswers(to response: inout ExportedResponse, text: String?) {
        let (row, view) = (response.row, view(response.row) ?? "")
        response.add(table.value("accept", row), to: "accept", text: text)
        if !Self.contextSpanViews.contains(view), !(view.isEmpty && response.answers["accept"] != nil) {
            // Without `spans`, the annotator found none.
            let marksSpans =
                Self.binarySpanViews.contains(where: view.hasPrefix) || view.isEmpty && table.has("spans")
                || view == "blocks" && table.has("spans", "tokens")
            response.add(table.value("spans", row) ?? (marksSpans ? .array([]) : nil), to: "spans", text: text)
            if response.answers["spans"] == .labels([]) { response.answers["spans"] = .spans([]) }
        }
        for name in ["transcript", "user_input"] {
            if let text = table.name(in: name, row) { response.answers[name] = .text(text) }
        }
        if let relations = table.value("relations", row)?.elements {
            response.add(relations.map { .init(from: $0["head_span"], to: $0["child_span"], label: $0["label"]?.name) })
        }
        if table.value("audio_spans", row)?.elements?.isEmpty == false {
            response.unreadable["audio_spans"] = LabelStudioResult.regionsOfRecording
        }
    }

    func joined(_ responses: [ExportedResponse]) -> [ExportedResponse] {
        var joined: [ExportedResponse] = []
        var decisions: [ExportedResponse.Author: (index: Int, isAccepted: [String: Bool])] = [:]
        var spans: [ExportedResponse.Author: (index: Int, accepted: [LabeledSpan])] = [:]
        for response in responses {
            let author = response.author
            var index = joined.count
            if response.omission == nil,
                case .decisions(let accepted, let rejected, _) = response.answers[binaryQuestion]
            {
                for label in accepted + rejected {
                    decisions[author, default: (index, [:])].isAccepted[label] = rejected.isEmpty
                }
                index = decisions[author]?.index ?? index
            } else if Self.binarySpanViews.contains(view(response.row) ?? ""),
                case .spans(let accepted) = response.answers["spans"]
            {
                spans[author, default: (index, [])].accepted += accepted
                index = spans[author]?.index ?? index
            }
            if index == joined.count { joined.append(response) } else { joined[index].timestamp = response.timestamp }
        }
        for (index, isAccepted) in decisions.values {
            joined[index].answers[binaryQuestion] = .decisions(
                accepted: isAccepted.filter(\.value).keys.sorted(),
                rejected: isAccepted.filter { !$0.value }.keys.sorted(),
                areComplete: isAccepted.count == binaryLabels.count)
        }
        for (index, accepted) in spans.values { joined[index].answers["spans"] = .spans(accepted) }
        return joined
    }

    var notes: [Message] {
        guard (0..<table.rowCount).contains(where: { Self.binarySpanViews.contains(view($0) ?? "") }) else { return [] }
        return ["each annotator's accepted spans were joined; a span that was never suggested to them is missing"]
    }
}
