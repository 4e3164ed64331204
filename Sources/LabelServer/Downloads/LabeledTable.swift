import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The layout of tasks as the tables that they came from: the user's own columns in their order, and then the label.
///
/// Several tables share the columns that have the same name. A source without a recorded header has its file name,
/// the times or texts of its tasks, and their metadata.
struct LabeledTable: Sendable {
    private let ownNames: [String]
    private let headers: [SourceID: [HeaderColumn]]
    private let addedNames: [String]
    private let form: Form
    private let explaining: [ExplainingColumn]
    private let numbers: ImportedNumbers

    var names: [String] { ownNames + addedNames }

    /// - Parameter imported: The names in the metadata of the project's items.
    init(
        _ sources: [SourceHeader], imported: [String], numbers: ImportedNumbers, of project: Project,
        hasModelLabels: Bool
    ) {
        self.numbers = numbers
        let fields = project.form.named.fields.map(\.name)
        let texts = project.form.fields.map(\.name)
        var known: Set<String> = []
        ownNames = sources.flatMap { source -> [String] in
            guard source.columns.isEmpty else { return source.columns.map(\.name) }
            if source.kind == .audio { return ["file", "start", "end"] + fields }
            return ["file", "item"] + texts + imported
        }.filter { known.insert($0).inserted }
        headers = Dictionary(uniqueKeysWithValues: sources.map { ($0.source, $0.columns) })
        let sole = project.form.bareQuestion.map { [$0.hasWords ? "transcript" : "label"] }
        form = project.form
        explaining = ExplainingColumn.all(of: project.form, hasModelLabels: hasModelLabels)
        let labelNames = sole ?? project.form.columnQuestions.map(\.name)
        addedNames = (labelNames + explaining.map { $0.name(in: project.form) }).map { wanted in
            var name = wanted
            while known.contains(where: { $0.lowercased() == name.lowercased() }) { name = "new_" + name }
            known.insert(name)
            return name
        }
    }

    /// - Parameter standard: The task's values under the names of the usual download.
    /// - Parameter labels: Empty for a project of one kind.
    func cells(of row: TaskRowJSON, from source: SourceID, standard: [String: JSONTree], labels: [JSONTree])
        -> [JSONTree]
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
        let own = ownNames.map { numbers.typed(values[$0] ?? .null, in: $0, of: source) }
        return own + (labels.isEmpty ? [soleLabel(of: row)] : labels)
    }

    /// The cells that follow `cells`.
    ///
    /// - Parameter partial: What is decided so far, for a task without a label.
    func explanations(of detail: TaskDetail, partial: String?) -> [JSONTree] {
        guard !explaining.isEmpty else { return [] }
        let row = ExplainingColumn.Row(
            detail: detail, form: form, header: headers[detail.source.id] ?? [],
            label: (detail.consensus?.label ?? partial).map { form.values(in: $0) } ?? FormAnswer(),
            fields: TaskFields(of: form, in: detail.chunk.content))
        return explaining.map { $0.text(in: row) }.map { $0.isEmpty ? .null : .string($0) }
    }

    private func soleLabel(of row: TaskRowJSON) -> JSONTree {
        guard let label = row.consensus?.label else { return .null }
        if form.kind == .rating, let rating = Int(label) { return JSONTree(integer: rating) }
        return .string(label)
    }
}
