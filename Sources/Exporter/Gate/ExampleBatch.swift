internal import QuorumCore
internal import ServiceRecords
internal import TableIO

/// The examples of one split, laid out as columns for measuring.
struct ExampleBatch {
    static let joinedInputColumn = "input"

    private let form: Form
    private var cells: FormBatch
    private(set) var mediaKeys: [String?] = []
    private(set) var tasks: [TaskID] = []
    private var id = UTF8Column()
    private var source = UTF8Column()
    private var group = UTF8Column()
    private var start: [Double] = []
    private var end: [Double] = []
    private var agreement: [Double] = []
    private var support: [Int64] = []
    private var votes: [Int64] = []
    private var labelSource = UTF8Column()
    private(set) var hasModelLabels = false

    init(_ form: Form) { (self.form, cells) = (form, FormBatch(form)) }

    mutating func append(_ example: Example) {
        mediaKeys.append(example.audio?.mediaKey)
        tasks.append(example.label.task)
        cells.append(example)
        id.append(example.key.utf8)
        source.append(example.source.filename.utf8)
        group.append(example.group.utf8)
        let (from, to) = example.bounds
        start.append(from)
        end.append(to)
        agreement.append(example.label.agreement)
        support.append(Int64(example.label.support))
        votes.append(Int64(example.label.votes))
        labelSource.append(LabelSource(example.label).rawValue.utf8)
        if LabelSource(example.label) == .model { hasModelLabels = true }
    }

    func table(withPassages: Bool, withJoinedInput: Bool, withLabelSource: Bool) -> Table {
        var columns = columns(withPassages: withPassages)
        if withLabelSource { columns.append(Column(name: LabelSource.column, storage: .utf8(labelSource))) }
        return Table(columns: columns, derived: withJoinedInput ? [joinedInput] : [])
    }

    /// Each example's whole input as one text, so that a stock response to two prompts does not make them duplicates.
    /// A recording is represented by its id, because missing texts would all be equal.
    private var joinedInput: Column {
        let parts = cells.columns.prefix(form.fields.count)
        var joined = UTF8Column()
        for (row, mediaKey) in mediaKeys.enumerated() {
            let texts = mediaKey == nil ? parts.map { $0.text(row) ?? "" } : [id.string(row)]
            joined.append(texts.filter { !$0.isEmpty }.joined(separator: "\n").utf8)
        }
        return Column(name: Self.joinedInputColumn, storage: .utf8(joined))
    }

    /// Lists are encoded as JSON.
    private func columns(withPassages: Bool) -> [Column] {
        // A project that takes both media may have only recordings.
        cells.columns.dropFirst(withPassages || form.soleMedium != nil ? 0 : 1) + [
            Column(name: "id", storage: .utf8(id)),
            Column(name: "source", storage: .utf8(source)),
            Column(name: "group", storage: .utf8(group)),
            Column(name: "start", storage: .float64(start)),
            Column(name: "end", storage: .float64(end)),
            Column(name: "agreement", storage: .float64(agreement)),
            Column(name: "support", storage: .int64(support)),
            Column(name: "votes", storage: .int64(votes)),
        ]
    }
}

/// A growing column of texts with nulls.
struct NullableTexts {
    private(set) var values = UTF8Column()
    private var isPresent: [Bool] = []
    private var hasNull = false

    mutating func append(_ value: String?) {
        values.append((value ?? "").utf8)
        isPresent.append(value != nil)
        if value == nil { hasNull = true }
    }

    /// Whether each row has a value. Empty if all do.
    var validity: [Bool] { hasNull ? isPresent : [] }
}
