internal import QuorumCore
internal import TableIO

/// Label Studio's `JSON` export of any version: tasks with `data`, `annotations` and `predictions`.
///
/// Before version 1.0, annotations were called `completions`, ground truth was called `honeypot`, and times were Unix
/// seconds. What it writes to a target storage is inside out: an annotation with its `task`.
struct LabelStudioLayout: ExportLayout {
    private let table: Table
    private let isInsideOut: Bool

    static func matches(_ table: Table) -> Bool {
        if isInsideOut(table) { return true }
        guard table["data"]?.isUTF8 == true, table.firstValues("data").first?.members != nil else { return false }
        // Tasks that were prepared for Label Studio have nothing but their data.
        return ["annotations", "completions", "predictions"].contains { table[$0] != nil }
            || table.columns.allSatisfy { ["id", "data", "meta"].contains($0.name) }
    }

    private static func isInsideOut(_ table: Table) -> Bool {
        table.has("result") && table.firstValues("task").first?["data"] != nil
    }

    init(_ table: Table, question: String?) {
        self.table = table
        isInsideOut = Self.isInsideOut(table)
    }

    func data(_ row: Int) -> [String: JSONTree]? { task("data", row)?.members }

    var hasRowPerAnswer: Bool { isInsideOut }

    var notes: [Message] {
        let regions = (0..<table.rowCount).lazy.flatMap { table.value("annotations", $0)?.elements ?? [] }
            .flatMap { $0["result"]?.elements ?? [] }
        let joined = regions.count { $0["type"]?.text == "textarea" && $0["value"]?["text"]?.elements?.count ?? 0 > 1 }
        return joined == 0
            ? [] : ["\(joined) of the answers to a TextArea have several texts, which were joined into one"]
    }

    func id(_ row: Int) -> String? { task("id", row)?.name }

    private func task(_ member: String, _ row: Int) -> JSONTree? {
        isInsideOut ? table.value("task", row)?[member] : table.value(member, row)
    }

    func responses(_ row: Int, text: String?) -> [ExportedResponse] {
        func list(_ name: String) -> [JSONTree] { table.value(name, row)?.elements ?? [] }
        let annotations = isInsideOut ? [.object(table.columns.values(row))] : list("annotations") + list("completions")
        let predictions = list("predictions")
        let hasSpans = (annotations + predictions).contains { tree in
            tree["result"]?.elements?.contains { $0["value"]?["start"] != nil } == true
        }
        let locator = hasSpans ? text.map(SpanLocator.init) : nil
        return annotations.enumerated().map { annotation($1, index: $0, row, locator) }
            + predictions.map { prediction($0, row, locator) }
            + list("drafts").map { _ in ExportedResponse(row: row, .person(nil), omission: "not submitted") }
    }

    private func annotation(_ tree: JSONTree, index: Int, _ row: Int, _ text: SpanLocator?) -> ExportedResponse {
        let isGold = [tree["ground_truth"], tree["honeypot"]].contains(.bool(true))
        // A deleted user gets a name that is unique within the task.
        let name = Self.userName(tree["completed_by"]) ?? "label-studio-deleted-\(index + 1)"
        var response = ExportedResponse(row: row, isGold ? .gold : .person(name))
        if Self.isRejected(tree) { response.omission = "rejected" }
        if [tree["was_cancelled"], tree["skipped"]].contains(.bool(true)) { response.omission = "skipped" }
        guard tree.members != nil else { return ExportedResponse(row: row, .person(nil), omission: Self.onlyID) }
        response.timestamp = Timestamp(exported: tree["created_at"])
        response.seconds = tree["lead_time"]?.lenientNumber
        response.add(LabelStudioResult(tree["result"]?.elements ?? [], of: text))
        return response
    }

    /// Whether a reviewer rejected an annotation, and nobody has corrected or accepted it since.
    private static func isRejected(_ annotation: JSONTree) -> Bool {
        switch annotation["last_action"]?.text {
        case "rejected": return true
        case "accepted", "fixed_and_accepted", "updated": return false
        default:
            let reviews = annotation["reviews"]?.elements ?? []
            let latest = reviews.reversed().max { ($0["created_at"]?.text ?? "") < ($1["created_at"]?.text ?? "") }
            return latest?["accepted"]?.lenientBool == false
        }
    }

    private func prediction(_ tree: JSONTree, _ row: Int, _ text: SpanLocator?) -> ExportedResponse {
        var response = ExportedResponse(
            row: row, .model(tree["model_version"]?.name, score: tree["score"]?.lenientNumber))
        guard let result = tree["result"]?.elements, !result.isEmpty else {
            response.omission = tree.members == nil ? Self.onlyID : "empty"
            return response
        }
        response.add(LabelStudioResult(result, of: text))
        return response
    }

    private static let onlyID: Message = "the export has only its ID; export a snapshot with predictions"

    /// The email address or username if exported, otherwise `label-studio-NUMBER`.
    static func userName(_ user: JSONTree?) -> String? {
        if let name = user?["email"]?.name ?? user?["username"]?.name { return name }
        return (user?["id"] ?? user)?.lenientInteger.map { "label-studio-\($0)" } ?? user?.name
    }
}
