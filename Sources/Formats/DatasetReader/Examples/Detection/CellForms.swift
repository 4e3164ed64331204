internal import MapReduce
internal import TableIO

/// What the cells of a column are, judging by a sample from every split.
struct CellForms: Mergeable {
    enum Form: String, Codable {
        case empty, number
        /// A name, a code or a category.
        case phrase
        case prose, list, numberList, object, chat, picture, pictureURL
    }

    private static let sample = SampledRows.evenlySpaced(200)
    /// The share of the filled cells that gives a column a form.
    private static let minShare = 0.8

    /// Plain texts count as phrases here.
    private var counts: [Form: Int] = [:]
    private var words: TextColumns.WordStatistics
    private var values: SampledValues
    /// The lists in which an element recurs or has a fraction, as in a one-hot vector.
    private var vectors = 0
    private var listsOfSentences = 0
    private var listsOfObjects = 0
    /// The keys of the first object.
    private var firstKeys = Smallest<Keys>(limit: 1)

    private struct Keys: Comparable, Codable {
        let position: RowPosition
        let names: [String]

        static func < (a: Keys, b: Keys) -> Bool { a.position < b.position }
    }

    init(_ parts: [PartColumn]) {
        words = TextColumns.WordStatistics(parts)
        values = SampledValues(parts, Self.sample)
        for part in parts {
            let rows = part.rows(in: Self.sample).filter { !part.column.isNull($0) }
            let isBinary = StorageType(part.column) == .binary
            part.column.rows(rows).asText().withCells { cells in
                for (index, row) in rows.enumerated() where !cells[index].isEmpty {
                    let form =
                        isBinary
                        ? PictureDigest.isPicture(cells[index]) ? .picture : .number
                        : classify(cells[index], at: part.position(row))
                    if form != .empty { counts[form, default: 0] += 1 }
                }
            }
        }
    }

    private mutating func classify(_ cell: UnsafeRawBufferPointer, at position: RowPosition) -> Form {
        if NumberParser.isNumber(cell) { return .number }
        if ChatMessages(anyForm: cell) != nil { return .chat }
        guard let nested = NestedCell(cell) else { return Self.pictureForm(Array(cell)) ?? .phrase }
        let elements = nested.elements
        guard let first = elements.first else { return .empty }
        if let form = Self.pictureForm(first) { return form }
        guard nested.isList else {
            firstKeys.insert(Keys(position: position, names: nested.members.map(\.key)))
            return .object
        }
        if nested.children.first?.isObject == true { listsOfObjects += 1 }
        let areNumbers = elements.allSatisfy { $0.withUnsafeBytes(NumberParser.isNumber) }
        if Set(elements).count < elements.count || areNumbers && first.contains(UInt8(ascii: ".")) { vectors += 1 }
        if elements.contains(where: { $0.count { $0 == 0x20 } >= 3 }) { listsOfSentences += 1 }
        return areNumbers ? .numberList : .list
    }

    private static func pictureForm(_ cell: [UInt8]) -> Form? {
        if cell.starts(with: "data:image".utf8) || cell.count > 64 && PictureDigest.decoded(cell) != nil {
            return .picture
        }
        guard cell.count < 1024, cell.contains(UInt8(ascii: ".")), cell.count(where: { $0 == 0x20 }) < 4,
            case let name = String(decoding: cell, as: UTF8.self), MediaPath.isPicture(name)
        else { return nil }
        return name.hasPrefix("http") ? .pictureURL : .picture
    }

    mutating func merge(_ other: CellForms) {
        counts.merge(other.counts)
        words.merge(other.words)
        values.merge(other.values)
        vectors += other.vectors
        listsOfSentences += other.listsOfSentences
        listsOfObjects += other.listsOfObjects
        firstKeys.merge(other.firstKeys)
    }

    /// The number of sampled cells with a value.
    var filled: Int { counts.values.reduce(0, +) }

    var form: Form {
        guard filled > 0 else { return .empty }
        func count(_ forms: Form...) -> Double { Double(forms.reduce(0) { $0 + counts[$1, default: 0] }) }
        let needed = Self.minShare * Double(filled)
        // Even a minority of chats would be misread as text, while a text among chats is read as a prompt.
        if count(.chat) * 2 >= Double(filled) { return .chat }
        for form in [Form.picture, .pictureURL, .numberList, .object] where count(form) >= needed { return form }
        if count(.list, .numberList) >= needed { return .list }
        if count(.number) == Double(filled) { return .number }
        return words.rows > 0 && words.areSentences ? .prose : .phrase
    }

    /// Whether most lists have an element of several words.
    var hasSentences: Bool { listsOfSentences * 2 > counts[.list, default: 0] }

    /// Whether most lists hold objects, such as tool calls.
    var hasObjects: Bool { listsOfObjects * 2 > counts[.list, default: 0] }

    var keys: [String] { firstKeys.sorted.first?.names ?? [] }

    var distinct: Int { values.distinct }

    var meanLength: Int { words.rows > 0 ? words.meanLength : 0 }

    /// Whether the cells hold words, plain or nested.
    var isText: Bool { [.phrase, .prose, .list, .object, .chat].contains(form) }

    /// Whether there are more values than a set of categories has.
    var isVaried: Bool { distinct > 20 || isMostlyDistinct }

    var isMostlyDistinct: Bool { distinct * 2 > values.values }

    /// Whether the cells are sentences that rarely repeat.
    var isFreeText: Bool { form == .prose && distinct * 4 > values.values }

    /// Whether the cells are sets of tags.
    var isTagList: Bool { (form == .list || form == .numberList) && vectors * 10 < values.values }
}

extension PartitionedTables {
    func forms(_ name: String) -> Deferred<CellForms> { summary("forms", of: name, CellForms.init) }
}
