import LabelServices
import LabelStore
import QuorumCore

/// The layout of tasks as the tables that they came from: the user's own columns in their order, and then the label.
///
/// Several tables share the columns that have the same name. A source without a recorded header has its file name,
/// the times or texts of its tasks, and their metadata.
struct LabeledTable: Sendable {
    private let ownNames: [String]
    private let headers: [SourceID: [HeaderColumn]]
    private let labelNames: [String]

    var names: [String] { ownNames + labelNames }

    /// - Parameter imported: The names in the metadata of the project's items.
    init(_ sources: [SourceHeader], imported: [String], of project: Project) {
        let (fields, texts) = (project.form.named.fields.map(\.name), project.form.fields.map(\.name))
        var known: Set<String> = []
        ownNames = sources.flatMap { source -> [String] in
            guard source.columns.isEmpty else { return source.columns.map(\.name) }
            if source.kind == .audio { return ["file", "start", "end"] + fields }
            return ["file", "item"] + texts + imported
        }.filter { known.insert($0).inserted }
        headers = Dictionary(uniqueKeysWithValues: sources.map { ($0.source, $0.columns) })
        let sole = project.form.bareQuestion.map { [$0.hasWords ? "transcript" : "label"] }
        labelNames = (sole ?? project.form.columnQuestions.map(\.name)).map { wanted in
            var name = wanted
            while known.contains(where: { $0.lowercased() == name.lowercased() }) { name = "new_" + name }
            known.insert(name)
            return name
        }
    }

    /// - Parameter standard: The task's values under the names of the usual download.
    /// - Parameter labels: Empty for a project of one kind.
    func cells(of row: TaskRowJSON, from source: SourceID, standard: [String: JSONValue], labels: [JSONValue])
        -> [JSONValue]
    {
        var values = row.chunk.metadata?.members ?? [:]
        if let header = headers[source], !header.isEmpty {
            for column in header { if let role = column.role { values[column.name] = standard[role.rawValue] } }
        } else {
            for name in ["file", "item", "start", "end", "text", "a", "b"] where standard[name] != .null {
                values[name] = standard[name]
            }
        }
        values.merge(row.chunk.fields ?? [:]) { $1 }
        return ownNames.map { values[$0] ?? .null } + (labels.isEmpty ? [standard["label"] ?? .null] : labels)
    }
}
