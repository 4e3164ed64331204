internal import QuorumCore

/// A text that stands for a missing value, such as `NA` or `?`. This is the only list of such texts.
package struct MissingMarker: Sendable {
    package enum Certainty: Sendable {
        /// The marker stands for a missing value in any column.
        case certain
        /// The marker stands for a missing value among numbers, dates or booleans. Among words it is a value.
        case amongNumbers
    }

    /// In lower case. Cells match in any case, and may have spaces around them.
    package let spelling: String
    package let certainty: Certainty
    /// The exact spellings that pandas parses as a null, so that a program that expects a number does not fail on them.
    let nullSpellings: [String]
    /// Whether the marker is an ordinary word that may name a category.
    package let mayBeCategory: Bool
    /// Whether the marker is typed as text until the reader has found it among the numbers or dates of its own column.
    ///
    /// Baselines store hashes of the typed cells, so every new marker needs this.
    package let needsColumn: Bool

    private static let all: [MissingMarker] = [
        .init("", .certain, nulls: [""]),
        .init("na", .certain, nulls: ["NA"]),
        .init("n/a", .certain, nulls: ["N/A", "n/a"]),
        .init("n.a", .certain),
        .init("n.a.", .certain),
        .init("<na>", .certain, nulls: ["<NA>"]),
        .init("nan", .certain, nulls: ["NaN", "nan"]),
        .init("-nan", .certain, nulls: ["-NaN", "-nan"]),
        .init("null", .certain, nulls: ["NULL", "null"]),
        .init("(null)", .certain, needsColumn: true),
        .init("\\n", .certain),
        .init("none", .certain, nulls: ["None"], mayBeCategory: true),
        .init("nil", .certain, mayBeCategory: true),
        .init("missing", .certain, mayBeCategory: true),
        .init("undefined", .certain, mayBeCategory: true, needsColumn: true),
        .init("[object object]", .certain, needsColumn: true),
        .init("[deleted]", .certain, needsColumn: true),
        .init("[removed]", .certain, needsColumn: true),
        .init("#n/a", .certain, nulls: ["#N/A"]),
        .init("#div/0!", .certain),
        .init("#value!", .certain),
        .init("#ref!", .certain),
        .init("#num!", .certain),
        .init("#name?", .certain),
        .init("#error!", .certain, needsColumn: true),
        .init("?", .certain),
        .init("-", .certain),
        .init("--", .certain),
        .init("---", .amongNumbers),
        .init("–", .amongNumbers),
        .init("—", .amongNumbers),
        .init(":", .amongNumbers),
        .init(".", .amongNumbers),
        .init("..", .amongNumbers),
        .init("...", .amongNumbers),
        .init("??", .amongNumbers),
        .init("*", .amongNumbers),
        .init("nat", .amongNumbers),
        .init("unknown", .amongNumbers, mayBeCategory: true),
        .init("not available", .amongNumbers),
    ]

    private init(
        _ spelling: String, _ certainty: Certainty, nulls: [String] = [], mayBeCategory: Bool = false,
        needsColumn: Bool = false
    ) {
        self.spelling = spelling
        self.certainty = certainty
        self.nullSpellings = nulls
        self.mayBeCategory = mayBeCategory
        self.needsColumn = needsColumn
    }

    /// Whether the marker, once found among numbers or dates, is missing in the dataset's text columns too.
    package var spreadsToText: Bool { !mayBeCategory && !needsColumn }
}

// MARK: - Matching cells

extension MissingMarker {
    private static let caseBit: UInt8 = 0x20
    /// A longer cell matches only if it has no spaces around the marker.
    private static let maxPaddedLength = 13

    private static let blank = all.first(where: \.spelling.isEmpty)
    private static let byInitial: [[MissingMarker]] = all.reduce(into: Array(repeating: [], count: 256)) {
        if let first = $1.spelling.utf8.first { $0[Int(first | caseBit)].append($1) }
    }
    /// For each first byte, a bit for each length that a marker with that byte has. This rules out most cells.
    private static let lengthsByInitial: [UInt64] = all.reduce(into: Array(repeating: 0, count: 256)) {
        if let first = $1.spelling.utf8.first { $0[Int(first | caseBit)] |= 1 << $1.spelling.utf8.count }
    }

    /// Returns the marker that a cell spells, or nil if the cell is a value.
    package init?(_ cell: UnsafeRawBufferPointer) {
        // Nearly all values in the columns that are asked about end in a digit, and no marker does.
        guard cell.last?.isASCIIDigit != true else { return nil }
        var text = cell[...]
        if cell.count <= Self.maxPaddedLength {
            while text.first == .space { text.removeFirst() }
            while text.last == .space { text.removeLast() }
        }
        guard let marker = text.isEmpty ? Self.blank : Self.spelled(text) else { return nil }
        self = marker
    }

    /// Returns the marker that has this spelling in any case. `text` must not be empty.
    private static func spelled(_ text: Slice<UnsafeRawBufferPointer>) -> MissingMarker? {
        let initial = Int(text[text.startIndex] | caseBit)
        guard lengthsByInitial[initial] >> text.count & 1 == 1 else { return nil }
        let capitals = UInt8(ascii: "A")...UInt8(ascii: "Z")
        let lowercased = text.lazy.map { capitals.contains($0) ? $0 | caseBit : $0 }
        return byInitial[initial].first { $0.spelling.utf8.elementsEqual(lowercased) }
    }

    package init?(text: String) {
        var text = text
        guard let marker = text.withUTF8({ MissingMarker(UnsafeRawBufferPointer($0)) }) else { return nil }
        self = marker
    }

    /// Returns whether a cell among numbers, dates or booleans is missing.
    package static func matches(_ cell: UnsafeRawBufferPointer) -> Bool { MissingMarker(cell) != nil }

    package static func matches(text: String) -> Bool { MissingMarker(text: text) != nil }

    /// Returns whether a cell is exactly one of the `nullSpellings`.
    static func isNullSpelling(_ cell: UnsafeRawBufferPointer) -> Bool {
        MissingMarker(cell)?.nullSpellings.contains { $0.utf8.elementsEqual(cell) } ?? false
    }
}
