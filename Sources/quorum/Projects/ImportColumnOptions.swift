import ArgumentParser
import Importer
import LabelStore
import QuorumCore
import ServiceRecords

/// Options that map a table's columns to import fields.
struct ImportColumnOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Column with the item's external id (default: id).", valueName: "column")) var id:
        String?
    @Option(help: ArgumentHelp("Column with the task id (default: task).", valueName: "column")) var task: String?
    @Option(
        help: ArgumentHelp(
            "Column with the task number that the pages show (default: task_number).", valueName: "column"))
    var taskNumber: String?
    @Option(help: ArgumentHelp("Column with the text to label (default: text).", valueName: "column")) var text: String?
    @Option(help: ArgumentHelp("Column with the recordings of a table of clips, or their paths.", valueName: "column"))
    var audio: String?
    @Option(help: ArgumentHelp("Column with the first text of a pair (default: a).", valueName: "column")) var a:
        String?
    @Option(help: ArgumentHelp("Column with the second text of a pair (default: b).", valueName: "column")) var b:
        String?
    @Option(
        help: ArgumentHelp("Column with the group that must stay in one split (default: group).", valueName: "column"))
    var group: String?
    @Option(help: ArgumentHelp("Column with the answer, or the predicted label (default: label).", valueName: "column"))
    var label: String?
    @Option(help: ArgumentHelp("Column with the annotator's name (default: annotator).", valueName: "column"))
    var annotator: String?
    @Option(help: ArgumentHelp("Column with the time of an answer (default: at).", valueName: "column"))
    var at: String?
    @Option(help: ArgumentHelp("Column with an item's predicted label (default: prediction).", valueName: "column"))
    var prediction: String?
    @Option(help: ArgumentHelp("Column with a prediction's confidence (default: score).", valueName: "column"))
    var score: String?
    @Option(help: ArgumentHelp("Column with the score of each label (default: scores).", valueName: "column"))
    var scores: String?
    @Option(help: ArgumentHelp("Column with the model's name (default: model).", valueName: "column"))
    var modelColumn: String?
    @Option(
        help: ArgumentHelp(
            "Use no column for this role, even if one has a matching name; may be repeated.", valueName: "role"))
    var ignore: [ImportRole] = []
    @Option(
        help: ArgumentHelp(
            "Column for a field or question of a form (default: its name); may be repeated.", valueName: "name=column"))
    var column: [String] = []

    func names() throws -> ImportColumns {
        var names = ImportColumns()
        if let id { names.id = id }
        if let task { names.task = task }
        if let taskNumber { names.taskNumber = taskNumber }
        if let text { names.text = text }
        if let audio { names.audio = audio }
        if let a { names.a = a }
        if let b { names.b = b }
        if let group { names.group = group }
        if let label { names.label = label }
        if let annotator { names.annotator = annotator }
        if let at { names.at = at }
        if let prediction { names.prediction = prediction }
        if let score { names.score = score }
        if let scores { names.scores = scores }
        if let modelColumn { names.model = modelColumn }
        names.ignored = Set(ignore)
        for pair in column {
            let sides = pair.split(separator: "=", maxSplits: 1).map(String.init)
            guard sides.count == 2, names.ofForm.updateValue(sides[1], forKey: sides[0]) == nil else {
                throw CommandFailure(
                    "usage", "--column \"\(pair)\": write NAME=COLUMN once for each name, such as premise=sentence1")
            }
        }
        return names
    }

    /// Refuses a `--column` that would fill nothing.
    func check(against project: Project) throws {
        let known = Self.columnTargets(in: project)
        guard let name = try Set(names().ofForm.keys).subtracting(known).min() else { return }
        let advice =
            if known.isEmpty {
                "the project has no form; use an option such as --text or --label"
            } else if project.form[field: name] != nil {
                "use --audio for the main recording"
            } else {
                "the form has no such field or question; choose one of " + known.joined(separator: ", ")
            }
        throw CommandFailure("usage", "--column \(name): \(advice)")
    }

    /// Adds the option that mends an error about a form's missing column.
    static func advising(_ error: ImportError, in project: Project) -> ImportError {
        guard error.code == "missing_column", let name = error.field, columnTargets(in: project).contains(name) else {
            return error
        }
        return ImportError(error.code, error.path, field: name, "\(error.message) (\(option: .column) \(name)=COLUMN)")
    }

    private static func columnTargets(in project: Project) -> [String] {
        let named = project.form.named
        return named.fields.filter(project.form.fieldsOfCells.contains).map(\.name) + named.questions.map(\.name)
    }
}

extension ImportRole: ExpressibleByArgument {}
