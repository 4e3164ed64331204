/// Columns of equal length, held in memory.
public struct Table: Sendable {
    public private(set) var columns: [Column]
    public let rowCount: Int
    /// Columns computed from others, such as the prompts of a chat column. They can be looked up by name but are not in
    /// `columns`.
    package let derived: [Column]
    /// The assumptions made while reading the file.
    public internal(set) var notes: [TableNote]
    /// The file's text encoding, such as `windows-1252`; nil for binary formats.
    package var encoding: String?
    /// The field separator of a delimited file; nil for other formats.
    package var separator: UInt8?
    /// Nil for formats without lines, and for tables that were not read from one file.
    package var syntax: TableSyntax?
    /// The names of integer-encoded labels, if the file's metadata has them.
    package var classLabels: ClassLabels?
    /// The source line of each row, for text formats.
    public let lines: RowLines
    private let indexByName: [String: Int]

    /// - Precondition: all columns have the same number of rows.
    public init(columns: [Column], notes: [TableNote] = [], lines: RowLines = RowLines()) {
        self.init(columns: columns, derived: [], notes: notes, lines: lines)
    }

    package init(columns: [Column], derived: [Column], notes: [TableNote] = [], lines: RowLines = RowLines()) {
        rowCount = columns.first?.count ?? 0
        precondition(columns.allSatisfy { $0.count == columns[0].count }, "columns of unequal length")
        self.columns = columns
        self.derived = derived
        self.notes = notes
        self.lines = lines
        let all = columns + derived
        indexByName = Dictionary(all.indices.map { (all[$0].name, $0) }, uniquingKeysWith: { first, _ in first })
    }

    /// Records the file's encoding and translates source offsets from the decoded text to the file.
    func located(by origin: TextOrigin) -> Table {
        var table = self
        table.encoding = origin.encoding
        for index in columns.indices where columns[index].sourceOffsets != nil {
            table.columns[index].sourceOffsets = origin.offsets.flatMap {
                columns[index].sourceOffsets?.translated(through: $0)
            }
        }
        return table
    }

    /// The first column with this name.
    public subscript(name: String) -> Column? {
        indexByName[name].map { $0 < columns.count ? columns[$0] : derived[$0 - columns.count] }
    }
}
