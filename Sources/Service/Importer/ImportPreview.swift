internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The start of a file as an import reads it, and the column that it would use for each role.
package struct ImportPreview: Encodable, Sendable {
    static let maxRows = 5
    static let maxColumns = 200
    private static let maxCellLength = 120
    /// With the longest cells, this keeps a preview within the 1 MiB that the server reads of a command's output.
    private static let maxNameBytes = 150_000
    /// A column with more distinct values, or longer ones, is not a column of labels.
    private static let maxValues = 100
    private static let maxValueBytes = 100
    private static let maxTotalValueBytes = 20_000

    /// The tool that exported the file, or nil for a plain table.
    let tool: String?
    let columns: [String]
    let rows: [[String]]
    /// Column names by `ImportRole`.
    let roles: [String: String]
    /// The names of the questions that another tool's export answers.
    var controls: [String]
    /// For the columns that could hold labels, their distinct values at the start of the file.
    private(set) var values: [String: [String]] = [:]

    /// The title of the format. `Importer` sets it.
    var readAs: Message = ""
    /// The kinds of question that the file's answers fit, the most likely first.
    var kinds: [String] = []
    /// The labels that the answers use.
    var labels: [String] = []
    /// The most answers that one item has.
    var votes = 0
    /// The three above describe the first.
    var questions: [Question] = []
    /// What the items are: `text` or `audio`.
    var media = "text"
    /// The subject under which the file's answers are taken.
    var subject = ImportSubject.items.rawValue
    /// The subjects that the format can hold.
    var subjects = ImportSubject.allCases.map(\.rawValue)
    /// The number of records that were looked at.
    var records = 0
    /// Whether the file has no further records.
    var isComplete = true
    /// The numbers of files in a folder or an archive, and of the recordings that it holds or names.
    var files = 1
    var recordings = 0
    /// Nil if the file has no columns to choose from.
    var form: FormProposal?

    enum CodingKeys: String, CodingKey {
        case tool, columns, rows, roles, controls, values, kinds, labels, votes, questions, media, subject, subjects
        case records, files, recordings, form
        case isComplete = "complete"
        case readAs = "read_as"
    }

    /// Names cannot be shortened like cells, because they identify what to import.
    var hasOverlongNames: Bool {
        var json: [UInt8] = []
        for name in columns + Array(roles.values) + controls + questions.map(\.name) { json.appendJSONString(name) }
        return json.count > Self.maxNameBytes
    }

    /// For a file that is not a table: `rows` are its first records, and `tool` is the name of its format.
    init(tool: String, columns: [String], rows: [[String]], roles: [ImportRole: String] = [:], controls: [String] = [])
    {
        self.tool = tool
        self.columns = columns
        self.rows = rows.prefix(Self.maxRows).map { $0.map(Self.shortened) }
        self.roles = Dictionary(uniqueKeysWithValues: roles.map { ($0.rawValue, $1) })
        self.controls = controls
    }

    /// - Parameter format: the name of the format, if the file is not a table itself.
    init(_ start: TableStart, format: String? = nil, _ settings: ImportSettings) {
        let table = start.table
        let indices = Array((0..<table.rowCount).lazy.filter { !table.isEmpty(row: $0) }.prefix(Self.maxRows))
        let found = ItemColumns(table, settings.columns)
        let chosen = found.namesByRole
        let nested = table.columns.flatMap { Self.memberNames(of: $0, in: indices) }.prefix(Self.maxColumns)
        let all = table.columns.map { table.classLabels?.applied(to: $0) ?? $0 } + nested.compactMap(table.nestedField)
        // A column with a role is always shown, however wide the table is.
        let shown = all.enumerated().filter { $0 < Self.maxColumns || chosen.values.contains($1.name) }.map(\.element)
        tool = format
        columns = shown.map(\.name)
        rows = indices.map { row in shown.map { Self.shortened($0.cell(row) ?? "") } }
        roles = Dictionary(uniqueKeysWithValues: chosen.map { ($0.rawValue, $1) })
        controls = []
        var room = Self.maxTotalValueBytes
        for column in shown.filter({ $0.name == chosen[.label] }) + shown where values[column.name] == nil {
            guard let distinct = Self.fewValues(of: column, rows: table.rowCount) else { continue }
            room -= (distinct + [column.name]).reduce(0) { $0 + $1.utf8.count + 1 }
            guard room >= 0 else { break }
            values[column.name] = distinct
        }
        describeAnswers(in: table, found)
        form = FormProposal(table)
        if format != nil { subjects = [ImportSubject.items.rawValue] }
        (records, isComplete) = ((0..<table.rowCount).count { !table.isEmpty(row: $0) }, start.isWhole)
    }

    /// The names by which the members of a column of JSON objects can be chosen, such as `meta.speaker`.
    private static func memberNames(of column: Column, in rows: [Int]) -> [String] {
        let keys = rows.flatMap { row -> [String] in
            guard case .object(let members)? = column.cell(row).flatMap({ JSONTree($0) }) else { return [] }
            return Array(members.keys)
        }
        return Set(keys).sorted().map { "\(column.name).\($0)" }
    }

    private static func fewValues(of column: Column, rows: Int) -> [String]? {
        var distinct: Set<String> = []
        for row in 0..<rows {
            guard let cell = column.cell(row), !cell.isEmpty else { continue }
            distinct.insert(cell)
            guard cell.utf8.count <= maxValueBytes, distinct.count <= maxValues else { return nil }
        }
        return distinct.isEmpty ? nil : distinct.sorted()
    }

    private static func shortened(_ cell: String) -> String {
        let start = cell.unicodeScalars.prefix(maxCellLength)
        return start.endIndex == cell.endIndex ? cell : String(start) + "…"
    }
}
