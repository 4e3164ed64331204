internal import Foundation
internal import QuorumCore
package import TableIO

/// Merges variant spellings of a label: `Positive`, `positive `, `positive.` and `ｐｏｓｉｔｉｖｅ`; `1` and `1.0`; `True` and
/// `true`.
///
/// `01` and `1` stay distinct, since a leading zero marks a code.
package struct LabelSpellings: Codable, Sendable {
    /// One label that was spelled in several ways.
    package struct MergedLabel: Equatable, Codable, Sendable {
        /// The canonical spelling: the most frequent, then the shortest, then lowercase before uppercase.
        package let label: String
        package let others: [String]
    }

    /// A column with more distinct values holds texts or measurements, not labels.
    static let maxLabels = 10_000

    package let merged: [MergedLabel]
    /// Maps each of the other spellings to the canonical one.
    private var canonical: [[UInt8]: [UInt8]] = [:]

    /// - Parameter columns: the label column of each table, of any type.
    package init(_ columns: [Column]) {
        let parts = columns.indices.map { PartColumn(whole: columns[$0], table: $0) }
        self.init(values: FewValues(parts, limit: Self.maxLabels).values ?? [])
    }

    init(values: [FewValues.Value]) {
        var joined: [MergedLabel] = []
        for group in Dictionary(grouping: values, by: { Self.key($0.text) }).values where group.count > 1 {
            let spellings = group.map { (bytes: $0.bytes, text: $0.text, count: $0.count) }.sorted {
                ($1.count, $0.text.count, $1.text) < ($0.count, $1.text.count, $0.text)
            }
            for spelling in spellings.dropFirst() { canonical[spelling.bytes] = spellings[0].bytes }
            joined.append(MergedLabel(label: spellings[0].text, others: spellings.dropFirst().map(\.text)))
        }
        merged = joined.sorted { $0.label < $1.label }
    }

    /// Replaces each label with its canonical spelling.
    package func applied(to columns: [Column]) -> [Column] {
        guard !merged.isEmpty else { return columns }
        return columns.map { column in
            let codes = ValueCodes([column])
            let labels = (0..<Int32(codes.count)).map { code in
                let label = codes.withValue(code) { Array($0) }
                return canonical[label] ?? label
            }
            var texts = UTF8Column()
            for code in codes.codes[0] { texts.append(code < 0 ? [] : labels[Int(code)]) }
            return Column(name: column.name, storage: .utf8(texts), validity: column.validity)
        }
    }

    /// The note for the report.
    package func note(column: String) -> String {
        let shown = merged.prefix(3).map { joined in
            joined.others.prefix(3).map { "'\($0)'" }.joined(separator: ", ") + " as '\(joined.label)'"
        }
        let more = merged.count > shown.count ? " and \(merged.count - shown.count) more" : ""
        return "labels in '\(column)' that differ only in spelling were merged: " + shown.joined(separator: "; ")
            + more
            + "; \(option: .exactLabels) keeps them apart"
    }

    /// The normalised form shared by all spellings of a label.
    package static func key(_ label: String) -> String {
        var text = label.trimmingCharacters(in: .whitespacesAndNewlines).precomposedStringWithCompatibilityMapping
            .lowercased()
        if text.last == ".", text.utf8.count > 1 { text.removeLast() }
        guard let first = text.utf8.first, first.isASCIIDigit || first == UInt8(ascii: "-") else { return text }
        let digits = text.utf8.drop { $0 == UInt8(ascii: "-") }.prefix { $0.isASCIIDigit }
        guard digits.count == 1 || digits.first != 0x30 else { return text }
        switch Array(text.utf8).withUnsafeBytes(NumberParser.parse) {
        case .integer(let value): return "\(value)"
        case .real(let value):
            return value == value.rounded() && value.magnitude < 0x1p53 ? "\(Int64(value))" : "\(value)"
        case .missing, .other: return text
        }
    }
}
