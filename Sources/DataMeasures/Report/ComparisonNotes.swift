internal import DatasetReader
internal import QuorumCore

/// Explains which columns are used to compare rows, and why the others are excluded.
enum ComparisonNotes {
    private static let maxNames = 8

    /// Returns sentences without a final period.
    static func sentences(_ data: PartitionedData) -> [String] {
        let compared = data.outline.comparedColumns
        guard !compared.isEmpty else { return ["rows are not compared: \(data.reasonForNoComparison)"] }
        if data.schema.hasParts {
            return [parts(data.schema)] + exclusions(data, compared + data.schema.parts.map(\.source))
        }
        if let text = data.roles.text, compared == [text.column], hasOthers(data, than: text.column) {
            let reason = data.roles.textIsAnswer ? ", since it holds the annotators' answers" : ""
            return ["rows are compared by column '\(text.column)' alone" + reason]
        }
        let columns = compared.count == 1 ? "column" : "\(Wording.count(compared.count)) columns:"
        return ["rows are compared by \(columns) \(names(compared))"] + exclusions(data, compared)
    }

    private static func parts(_ schema: ExampleSchema) -> String {
        let target = schema.target.isEmpty ? "" : ", and the target is \(names(schema.target.map(\.title.text)))"
        return
            "the input is \(names(schema.joinedInput.map(\.title.text)))\(target); \(option: .input) and "
            + "\(option: .target) choose other columns"
    }

    private static func hasOthers(_ data: PartitionedData, than column: String) -> Bool {
        data.splits.contains { $0.columnNames.contains { $0 != column } }
    }

    private static func exclusions(_ data: PartitionedData, _ compared: [String]) -> [String] {
        var seen = Set(compared)
        var groups: [(reason: String, columns: [String])] = []
        for column in data.splits.flatMap(\.columnNames) where seen.insert(column).inserted {
            let reason = reason(column, data)
            if let group = groups.firstIndex(where: { $0.reason == reason }) {
                groups[group].columns.append(column)
            } else {
                groups.append((reason, [column]))
            }
        }
        guard !groups.isEmpty else { return [] }
        return ["not compared: " + groups.map { "\(names($0.columns)) (\($0.reason))" }.joined(separator: ", ")]
    }

    private static func reason(_ column: String, _ data: PartitionedData) -> String {
        if let id = data.roles.id, id.column == column {
            let canChange = id.choice != .given && data.outline.source == nil
            return "identifies rows" + (canChange ? "; \(option: .id, "none") compares it" : "")
        }
        if column == data.roles.label?.column, !data.roles.unlabeledSplits.isEmpty { return "withheld in a split" }
        if column == data.roles.split?.column { return "names the split" }
        if column == "__key__" { return "names a sample" }
        if !data.hasColumn(column) { return "not in every split" }
        if data.roles.isProbability(column) { return "a model's probabilities" }
        return column.hasSuffix(".path") ? "its file's content is compared" : "metadata"
    }

    /// Lists the first few names. A single remaining name is listed too, in place of "and 1 more".
    private static func names(_ columns: [String]) -> String {
        let more = columns.count - maxNames
        return columns.prefix(more == 1 ? maxNames + 1 : maxNames).joined(separator: ", ")
            + (more > 1 ? " and \(Wording.count(more)) more" : "")
    }
}
