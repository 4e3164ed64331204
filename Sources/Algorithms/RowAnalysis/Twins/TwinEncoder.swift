package import TextSimilarity

/// The rows of one split, as a search for twins reads them.
package enum TwinSource: Sendable {
    case texts(PackedTexts)
    /// The closure returns the compared columns for some of the rows.
    case table(rowCount: Int, columns: @Sendable (_ rows: [Int]) -> [CellColumn])

    var rowCount: Int {
        switch self {
        case .texts(let texts): texts.count
        case .table(let rowCount, _): rowCount
        }
    }
}

/// Turns rows into `EncodedRows`, by what a sample has shown about the data.
package struct TwinEncoder: Codable, Sendable {
    enum Kind: Codable, Sendable {
        case texts(WordPairEncoder)
        case table(CellEncoder)
    }

    private(set) var kind: Kind

    /// Returns nil for a table in which no column varies.
    ///
    /// - Parameter sample: Some rows of each split. The sources must all be of one kind.
    package init?(learningFrom sample: [(source: TwinSource, rows: [Int])]) {
        var texts: [(PackedTexts, [Int])] = []
        var tables: [[CellColumn]] = []
        for (source, rows) in sample {
            switch source {
            case .texts(let all): texts.append((all, rows))
            case .table(_, let columns): tables.append(columns(rows))
            }
        }
        if tables.isEmpty {
            kind = .texts(WordPairEncoder(learningFrom: texts))
        } else if let encoder = CellEncoder(learningFrom: tables) {
            kind = .table(encoder)
        } else {
            return nil
        }
    }

    /// The encoder for a search within a split, in which `TwinLevels.unexplained` counts at most two differences.
    package var forDuplicates: TwinEncoder {
        guard case .table(var cells) = kind else { return self }
        cells.keys.limitDifferences(to: 2)
        var encoder = self
        encoder.kind = .table(cells)
        return encoder
    }

    /// The number of index entries that an average row takes, which decides a search's time and memory.
    package var meanRowSize: Int {
        switch kind {
        case .texts(let encoder): max(1, encoder.meanPairCount)
        case .table(let encoder): max(encoder.columns.count, encoder.keys.meanCount)
        }
    }

    /// For a table, the number of cells in which a twin may differ. Nil for texts.
    package var maxDifferences: Int? {
        if case .table(let encoder) = kind { encoder.keys.maxDifferences } else { nil }
    }

    /// The number of rows whose codes fit the processor's cache.
    var rowsPerBlock: Int { min(max(16, 32_768 / meanRowSize), 2048) }

    /// The distance of two unrelated rows.
    var farDistance: Int {
        switch kind {
        case .texts: TextMatcher.maxDistance
        case .table(let encoder): encoder.farDistance
        }
    }

    func encode(_ rows: [Int], of source: TwinSource) -> EncodedRows {
        switch (kind, source) {
        case (.texts(let encoder), .texts(let texts)): encoder.encode(rows, of: texts)
        case (.table(let encoder), .table(_, let columns)): encoder.encode(columns(rows))
        default: preconditionFailure("The encoder has learned from another kind of rows")
        }
    }
}
