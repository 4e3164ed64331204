internal import DatasetReader
internal import MapReduce
internal import TextSimilarity

/// The text of the first row of each class, sorted by the key of the class.
struct ClassTexts: Codable {
    private struct Class: BitwiseCopyable {
        let key: RowKey
        let first: RowAddress
    }

    private let classes: Packed<Class>
    let texts: PackedTexts

    /// - Parameters:
    ///   - texts: The texts of the part, by split.
    ///   - rows: Chooses rows from the texts of a split.
    init(_ part: KeyedPart, texts: [PackedTexts], rows: (PackedTexts) -> some Sequence<Int>) {
        let all = texts.indices.flatMap { split in
            rows(texts[split]).compactMap { row in
                part.key(split, row).map { (Class(key: $0, first: part.data.address(split, row: row)), split, row) }
            }
        }
        self.init(firstOf: all, in: texts)
    }

    init(joining pieces: [ClassTexts]) {
        let all = pieces.indices.flatMap { piece in pieces[piece].classes.elements.enumerated().map { ($1, piece, $0) }
        }
        self.init(firstOf: all, in: pieces.map(\.texts))
    }

    private init(firstOf all: [(id: Class, source: Int, row: Int)], in sources: [PackedTexts]) {
        var classes: [Class] = []
        var rows: [(source: Int, row: Int)] = []
        for text in all.sorted(by: { ($0.id.key, $0.id.first) < ($1.id.key, $1.id.first) })
        where text.id.key != classes.last?.key {
            classes.append(text.id)
            rows.append((text.source, text.row))
        }
        self.classes = Packed(classes)
        texts = PackedTexts(copying: rows, from: sources)
    }

    func divided(among buckets: Buckets) -> [Int: ClassTexts] {
        let all = classes.elements
        return Dictionary(grouping: all.indices) { buckets.range(of: all[$0].key) }.mapValues { rows in
            ClassTexts(firstOf: rows.map { (all[$0], 0, $0) }, in: [texts])
        }
    }
}
