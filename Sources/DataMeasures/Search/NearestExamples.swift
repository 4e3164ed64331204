public import DatasetReader
internal import QuorumCore
internal import TableIO

/// The rows of a dataset that are most similar to a query.
///
/// The search is exhaustive. Rows that have nothing in common with the query are omitted.
public struct NearestExamples: Sendable {
    public enum Query: Sendable {
        case text(String)
        /// An audio file, decoded with `MeasureSettings.audio`.
        case recording(path: String)
        /// A row of the dataset, by its 0-based index in a split. The row itself is excluded from the results.
        case row(split: String, row: Int)
    }

    struct Match: Sendable {
        let split: Int
        let row: Int
        /// A score in 0...1, as defined by `method`.
        let similarity: Double
        /// The fraction of the query that the row contains. Only text searches have it.
        let containment: Double?

        /// Orders by descending score, then by position in the dataset.
        static func isBefore(_ a: Match, _ b: Match) -> Bool {
            let (first, second) = (a.score, b.score)
            if first != second { return first > second }
            if a.similarity != b.similarity { return a.similarity > b.similarity }
            return (a.split, a.row) < (b.split, b.row)
        }

        /// A text that fully contains the query scores as high as an equal one.
        private var score: Double { max(similarity, containment ?? 0) }
    }

    /// A description of the similarity measure.
    public let method: String
    /// The number of rows searched.
    public let rowCount: Int
    /// Objects with `split`, `row`, `position` (across the split's files) and `similarity`, plus `file`,
    /// `containment`, `id`, `text` and `label` if available.
    public let examples: [ReportValue]

    /// - Parameter limit: The maximum number of examples.
    public init(
        to query: Query, in input: Dataset, settings: MeasureSettings, limit: Int
    ) throws(DatasetError) {
        let data = MeasuredData(input, settings: settings)
        let found: (method: String, matches: [Match])
        switch query {
        case .text(let text): found = try Self.byText(text, data, limit)
        case .recording(let path): found = (RecordingSearch.method, try RecordingSearch.nearest(path, data, limit))
        case .row(let name, let row): found = try Self.byRow(name, row, data, limit)
        }
        self.init(found, in: data)
    }

    /// Searches for a picture file, which `MeasureSettings.pictures` decodes.
    package init(toPicture path: String, in input: Dataset, settings: MeasureSettings, limit: Int) throws(DatasetError)
    {
        var settings = settings
        settings.isThorough = true
        let data = MeasuredData(input, settings: settings)
        self.init(try PictureSearch.nearest(path, data, limit), in: data)
    }

    /// Searches by `MeasureSettings.embeddings`, which need the text's `vector`, or else by weighted words.
    package init(
        inMeaningTo text: String, vector: ArraySlice<Float>?, in input: Dataset, settings: MeasureSettings, limit: Int
    ) throws(DatasetError) {
        let search = MeaningSearch(data: MeasuredData(input, settings: settings), limit: limit)
        self.init((search.method, try search.nearest(text, vector: vector)), in: search.data)
    }

    package init(inMeaningTo row: Int, of name: String, in input: Dataset, settings: MeasureSettings, limit: Int)
        throws(DatasetError)
    {
        let search = MeaningSearch(data: MeasuredData(input, settings: settings), limit: limit)
        let split = try Self.split(named: name, with: row, search.data)
        self.init((search.method, try search.nearest(split: split, row: row)), in: search.data)
    }

    private init(_ found: (method: String, matches: [Match]), in data: MeasuredData) {
        let input = data.input
        method = found.method
        rowCount = input.splits.reduce(0) { $0 + $1.rowCount }
        examples = found.matches.map { match in
            var members = data.example(split: match.split, row: match.row)
            members.append(.init(name: "position", value: .integer(input.splits[match.split].position(match.row))))
            members.append(.init(name: "similarity", value: .number(match.similarity)))
            if let share = match.containment { members.append(.init(name: "containment", value: .number(share))) }
            return .object(members)
        }
    }

    /// Encodes the results as a JSON object with the keys `method`, `rows` and `examples`.
    public func json() -> [UInt8] {
        ReportValue.object([
            .init(name: "method", value: .text(method)), .init(name: "rows", value: .integer(rowCount)),
            .init(name: "examples", value: .list(examples)),
        ]).json()
    }

    private static func byText(
        _ text: String, _ data: MeasuredData, _ limit: Int
    ) throws(DatasetError) -> (String, [Match]) {
        guard !data.textColumns.isEmpty else { throw missingText(in: data) }
        guard let search = TextSearch(text) else {
            throw DatasetError("empty_query", "the text to search for", "it is empty")
        }
        // A row counts by its input or by its target, whichever is more similar.
        let matches = data.textColumns.flatMap {
            search.nearest(data.columns(named: $0), limit: limit, threads: data.settings.threads)
        }.sorted(by: Match.isBefore)
        var seen: Set<[Int]> = []
        return (search.method, Array(matches.filter { seen.insert([$0.split, $0.row]).inserted }.prefix(limit)))
    }

    private static func byRow(
        _ name: String, _ row: Int, _ data: MeasuredData, _ limit: Int
    ) throws(DatasetError) -> (String, [Match]) {
        let split = try split(named: name, with: row, data)
        let found: (String, [Match])
        if let column = data.roles.text?.column, data.hasColumn(column) {
            found = try byText(data.splits[split].table[column]?.text(row) ?? "", data, limit + 1)
        } else {
            found = (RowSearch.method, RowSearch(data).nearest(split: split, row: row, limit: limit + 1))
        }
        return (found.0, Array(found.1.filter { ($0.split, $0.row) != (split, row) }.prefix(limit)))
    }

    private static func split(named name: String, with row: Int, _ data: MeasuredData) throws(DatasetError) -> Int {
        guard let split = data.splits.firstIndex(where: { $0.name == name }) else {
            let names = data.splits.map(\.name).joined(separator: ", ")
            throw DatasetError(
                "no_split", Self.sourceName(of: data), "there is no split '\(name)'; the splits are: \(names)")
        }
        let rows = data.splits[split].rowCount
        guard (0..<rows).contains(row) else {
            throw DatasetError(
                "no_row", data.splits[split].path ?? Self.sourceName(of: data),
                "\(name) has no row \(row): its \(rows) rows are numbered from 0")
        }
        return split
    }

    static func missingText(in data: MeasuredData) -> DatasetError {
        DatasetError("no_text", sourceName(of: data), "no text column was found; name one with \(option: .text)")
    }

    /// The name of the dataset in error messages.
    static func sourceName(of data: MeasuredData) -> String {
        data.input.source ?? data.splits.compactMap(\.path).first ?? "the data"
    }
}
