internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// A way in which a cell differs from the rest of its column.
enum Anomaly: String, CaseIterable, Codable, Sendable {
    /// Numbers in a text column, or text in a numeric column.
    case mixedTypes = "mixed_types"
    case punctuation
    case damaged
    case length

    /// - Parameter instances: Some of the cells, or of their garbled characters.
    func statement(column: String, cells: Int, instances: [String]) -> Message {
        let fault: Message =
            switch self {
            case .mixedTypes: "'\(column)' has \(count: cells) cell\(plural: cells) of a different type from the rest"
            case .punctuation: "'\(column)' has \(count: cells) cell\(plural: cells) with only punctuation"
            case .damaged: "'\(column)' has \(count: cells) cell\(plural: cells) with garbled or invisible characters"
            case .length: "'\(column)' has \(count: cells) cell\(plural: cells) of an unusual length"
            }
        return "\(fault), such as \(subjects: instances)"
    }

    func advice(column: String) -> Message {
        switch self {
        case .mixedTypes, .punctuation: "Correct the odd cells, or mark them as missing, in '\(column)'."
        case .damaged:
            "Read the source again in its true encoding, or remove the invisible characters, for '\(column)'."
        case .length: "Read the shortest and longest cells of '\(column)'."
        }
    }
}

/// Decides which values of a column are anomalies.
struct AnomalyRules: Sendable {
    private static let maxMinorityTypeShare = 0.1

    /// Whether numbers are the rare type, or nil if no type is rare.
    private let rareIsNumber: Bool?
    private let lengths: UsualLengths?

    init(_ cells: CellCounts, lengths: UsualLengths?, isFreeText: Bool) {
        let minority = min(cells.numbers, cells.present - cells.numbers)
        let isRare = minority > 0 && Double(minority) <= Self.maxMinorityTypeShare * Double(cells.present)
        rareIsNumber = isRare && !isFreeText ? cells.numbers == minority : nil
        self.lengths = lengths
    }

    /// Returns the anomalies of each value that has any, keyed by value code, in the order of `Anomaly.allCases`.
    func anomalies(in values: DistinctCells) -> [Int: [Anomaly]] {
        var anomalies: [Int: [Anomaly]] = [:]
        for code in values.present {
            if values.isNumber[code] == rareIsNumber { anomalies[code, default: []].append(.mixedTypes) }
            if values.isPunctuation[code] { anomalies[code, default: []].append(.punctuation) }
            if values.isGarbled[code] { anomalies[code, default: []].append(.damaged) }
            if lengths?.contains(values.lengths[code]) == false { anomalies[code, default: []].append(.length) }
        }
        return anomalies
    }
}

/// The cells of a column that have anomalies.
struct AnomalousCells: Mergeable, Sendable {
    struct Example: Comparable, Codable, Sendable {
        let address: RowAddress
        let kind: Anomaly
        let location: [ReportValue.Member]
        /// The start of the cell.
        let excerpt: String
        /// The part of the cell that shows the anomaly.
        let quote: String
        /// The garbled characters, or else the start of the cell.
        let subject: String

        init(_ text: String, kind: Anomaly, address: RowAddress, location: [ReportValue.Member]) {
            let garbled = kind == .damaged ? GarbledText(text) : nil
            (self.address, self.kind, self.location) = (address, kind, location)
            excerpt = Excerpt.of(text)
            quote = garbled?.quote ?? excerpt
            subject = garbled?.characters ?? excerpt
        }

        func reported(column: String) -> ReportValue {
            ReportValue(
                location,
                adding: [
                    "column": .text(column), "what": .text(kind.rawValue), "text": .text(excerpt),
                    "value": .text(quote),
                ])
        }

        private var rank: Int { Anomaly.allCases.firstIndex(of: kind)! }

        static func < (a: Example, b: Example) -> Bool { (a.address, a.rank) < (b.address, b.rank) }
    }

    private static let maxExamplesPerKind = 3

    /// The number of rows with each anomaly.
    private(set) var rows: [Anomaly: Int] = [:]
    private var first: [Anomaly: Smallest<Example>] = [:]

    /// The first cells with each anomaly, in the order of the rows.
    var examples: [Example] { first.values.flatMap(\.sorted).sorted() }

    init() {}

    init(_ values: DistinctCells, _ rules: AnomalyRules) {
        let anomalies = rules.anomalies(in: values)
        for (code, kinds) in anomalies { for kind in kinds { rows[kind, default: 0] += values.counts[code] } }
        var wanted = rows.mapValues { min($0, Self.maxExamplesPerKind) }
        for (table, codes) in (values.codes?.codes ?? []).enumerated() {
            let split = values.splits[table]
            for (row, code) in codes.enumerated() {
                guard !wanted.isEmpty else { return }
                guard let kinds = anomalies[Int(code)] else { continue }
                for kind in kinds {
                    guard let remaining = wanted[kind] else { continue }
                    wanted[kind] = remaining > 1 ? remaining - 1 : nil
                    first[kind, default: Smallest(limit: Self.maxExamplesPerKind)].insert(
                        Example(
                            values.codes!.value(code), kind: kind,
                            address: RowAddress(table: table, ordinal: split.ordinal(row)),
                            location: split.qualifiedLocation(of: row)))
                }
            }
        }
    }

    mutating func merge(_ other: AnomalousCells) {
        rows.merge(other.rows, uniquingKeysWith: +)
        first.merge(other.first)
    }
}
