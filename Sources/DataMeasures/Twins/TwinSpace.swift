internal import DatasetReader
internal import MapReduce
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// What the search for altered copies compares in a dataset, and how it encodes that.
struct TwinSpace: Codable {
    struct ComparedColumn: Codable, Sendable {
        let name: String
        let isNumeric: Bool
    }

    enum Content: Codable {
        /// The text of one column.
        case text(String)
        /// The parts of an example, as near duplicates compare them.
        case parts(withTarget: Bool)
        case columns([ComparedColumn])
    }

    /// With fewer rows, a split's rate of twins says nothing.
    static let minRows = 100
    /// With this many columns of names and codes, a table is compared by its cells even if it has no features.
    private static let minCodeColumns = 3
    /// With this many features, the columns beside a text are compared too.
    private static let minFeaturesBesideText = 4

    let content: Content
    var encoder: TwinEncoder

    var levels: TwinLevels { TwinLevels(encoder) }

    /// The names of a table's compared columns. Empty for texts.
    var columnNames: [String] { if case .columns(let columns) = content { columns.map(\.name) } else { [] } }

    /// Returns nil if there is nothing to compare.
    fileprivate init?(_ content: Content, learningFrom sample: ModelSample) {
        if case .columns(let columns) = content, columns.isEmpty { return nil }
        let splits = sample.data.splits.indices.map { split in
            (
                source: Self.source(content, in: sample.data, split: split),
                rows: sample.ranges[split].map { sample.place($0).row }
            )
        }
        guard let encoder = TwinEncoder(learningFrom: splits) else { return nil }
        (self.content, self.encoder) = (content, encoder)
    }

    func source(in part: MeasuredData, split: Int) -> TwinSource { Self.source(content, in: part, split: split) }

    /// Returns what to compare, the main input first. Sentences are compared by their words, and anything else by cells.
    ///
    /// Times are left out, since a record that is exported again gets a new one. Groups and codes say whose it is.
    fileprivate static func contents(of sample: ModelSample, scope: SimilarityScope?) -> [Content] {
        let layout = sample.layout
        func cells(and text: String?) -> Content {
            let features = layout.features.map { ComparedColumn(name: $0.name, isNumeric: $0.kind == .numbers) }
            let names = layout.groups + sample.codes.map(\.name) + [text].compactMap(\.self)
            let times = sample.data.timeColumns
            return .columns(
                (features + names.map { ComparedColumn(name: $0, isNumeric: false) }).filter {
                    !times.contains($0.name)
                })
        }
        guard let text = layout.inputText,
            layout.inputIsProse || layout.features.isEmpty && sample.codes.count < minCodeColumns
        else { return [cells(and: layout.inputText)] }
        let words: Content = if let scope { .parts(withTarget: scope == .examples) } else { .text(text) }
        return [words] + (layout.features.count >= minFeaturesBesideText ? [cells(and: nil)] : [])
    }

    private static func source(_ content: Content, in part: MeasuredData, split: Int) -> TwinSource {
        let table = part.splits[split].table
        switch content {
        case .text(let name): return .texts(PackedTexts(table[name]!))
        case .parts(let withTarget): return .texts(part.schema.similarityTexts(in: table, withTarget: withTarget))
        case .columns(let compared):
            let columns = compared.map { part.columns(named: $0.name)[split] }
            return .table(rowCount: table.rowCount) { rows in
                zip(compared, columns).map { compared, column in
                    let cells = column.rows(rows)
                    return compared.isNumeric
                        ? .numbers(cells.asNumbers() ?? Array(repeating: .nan, count: rows.count))
                        : .categories(PackedTexts(cells))
                }
            }
        }
    }
}

extension PartitionedData {
    /// Returns why no search for altered copies applies to the dataset, or nil if one does.
    func reasonForNoTwins() throws -> String? {
        guard outline.comparisonNote == nil, !outline.hasRecordings, outline.pictureParts.isEmpty else {
            return "the inputs are not only texts and columns"
        }
        return try reasonRowsAreVotes()
    }

    /// Returns the main input's space, and then that of any columns beside a text. Returns none if nothing varies.
    ///
    /// - Parameter scope: What to compare of examples with several parts. Nil compares the whole text of the input.
    func twinSpaces(scope: SimilarityScope?) throws -> [TwinSpace] {
        let scope = schema.hasParts ? scope : nil
        return try modelSample().result("twins.spaces.\(scope?.rawValue ?? "input")") { sample in
            TwinSpace.contents(of: sample, scope: scope).compactMap { TwinSpace($0, learningFrom: sample) }
        }.get()
    }
}
