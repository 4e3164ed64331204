internal import Foundation
internal import Statistics
internal import TableScans

/// What a baseline keeps of a split.
struct RecordedSplit {
    let name: String
    let rows: Int
    let columns: [RecordedColumn]
    /// As in `TableTally`. There are none in reports from before 1.1.0.
    var samples: [InputSample] = []
}

/// What a baseline keeps of a column. It quotes no cell: categories are hashed, edges lie between the values, and
/// times are rounded to days.
struct RecordedColumn {
    enum Bins {
        /// The rows of each value by its hash, and the rows with any other.
        case categories([UInt32: Int], others: Int)
        /// The rows below the first edge, between each two, and from the last on.
        ///
        /// With `mayTie`, the edges are quantiles, so rows that equal one are on either side.
        case numbers(edges: [Double], counts: [Int], areLengths: Bool, mayTie: Bool = false)
    }

    static let emptyType = "empty"
    private static let levels = [0.01] + (1..<10).map { Double($0) / 10 } + [0.99]
    private static let maxCategories = (numbers: 20, texts: 100)
    private static let minKeyRows = 50
    private static let minRowsPerCategory = 5

    let name: String
    /// Nil if it is not known.
    var type: String?
    var missing: Int?
    var bins: Bins?
    /// The first and the last day, counted from 1970.
    var days: ClosedRange<Int>?
    var isUnique = false
    var isQuoted: Bool?
    /// As in `TableTally`.
    var digests: [UInt8] = []
}

extension RecordedSplit {
    init(_ split: DataSnapshot.Split) {
        self.init(
            name: split.name, rows: split.rows, columns: split.columns.map(RecordedColumn.init), samples: split.samples)
    }

    var value: ReportValue {
        [
            "split": .text(name), "rows": .integer(rows), "columns": .list(columns.map(\.value)),
            "samples": .list(samples.map { .text(Data($0.bytes).base64EncodedString()) }),
        ]
    }

    /// Reads what `value` wrote.
    init?(_ value: ReportValue) {
        guard let name = value["split"]?.stringValue, let rows = value["rows"]?.count,
            let listed = value["columns"]?.arrayValue, case let columns = listed.compactMap(RecordedColumn.init),
            columns.count == listed.count, let texts = value["samples"]?.arrayValue
        else { return nil }
        let samples = texts.compactMap { text in
            text.stringValue.flatMap { Data(base64Encoded: $0) }.flatMap { InputSample(bytes: Array($0)) }
        }
        guard samples.count == texts.count else { return nil }
        self.init(name: name, rows: rows, columns: columns, samples: samples)
    }

    /// Reads a split of a report without a snapshot.
    ///
    /// - Parameter statistics: The values of its `stats.columns`, if that ran.
    init?(input: ReportValue, statistics: ReportValue?) {
        guard let name = input["split"]?.stringValue, let rows = input["rows"]?.count else { return nil }
        let listed = statistics?["splits"]?.arrayValue?.first { $0["split"] == .text(name) }?["columns"]?.arrayValue
        let profiles = Dictionary((listed ?? []).map { ($0["name"]?.stringValue ?? "", $0) }) { first, _ in first }
        let columns = (input["columns"]?.arrayValue ?? []).compactMap(\.stringValue).map { name in
            profiles[name].map { RecordedColumn(name, profile: $0, rows: rows) } ?? RecordedColumn(name: name)
        }
        self.init(name: name, rows: rows, columns: columns)
    }
}

extension RecordedColumn {
    fileprivate init(_ column: DataSnapshot.Column) {
        self.init(name: column.name, type: column.type, missing: column.tally.kinds.missing)
        days = column.days
        isUnique = column.repeats == 0 && column.tally.kinds.total - column.tally.kinds.missing >= Self.minKeyRows
        isQuoted = column.isQuoted
        digests = column.digests
        guard !column.isIdentifying, !column.isTime else { return }
        let isNumber = type == "number"
        if let values = column.tally.values, !values.isEmpty,
            values.count <= (isNumber ? Self.maxCategories.numbers : Self.maxCategories.texts),
            values.count * Self.minRowsPerCategory <= values.values.reduce(0, { $0 + $1.rows })
        {
            bins = .categories(values.mapValues(\.rows), others: 0)
            return
        }
        let histogram = isNumber ? column.tally.numbers : column.tally.lengths
        let edges = histogram.edges(near: Self.levels)
        guard !edges.isEmpty else { return }
        bins = .numbers(
            edges: edges.map(\.edge), counts: Self.differences(edges.map(\.below) + [histogram.total]),
            areLengths: !isNumber)
    }

    fileprivate var value: ReportValue {
        let members = [ReportValue.Member]([
            "name": .text(name), "type": ReportValue(type), "missing": ReportValue(missing),
            "days": days.map { .list([.integer($0.lowerBound), .integer($0.upperBound)]) } ?? .null,
            "unique": isUnique ? true : .null, "quoted": isQuoted.map { .bool($0) } ?? .null,
            "cells": digests.isEmpty ? .null : .text(Data(digests).base64EncodedString()),
        ]).filter { $0.value != .null }
        switch bins {
        case nil: return .object(members)
        case .categories(let counts, _):
            let values = counts.sorted { $0.key < $1.key }.map {
                ReportValue.Member(name: String($0, radix: 16), value: .integer($1))
            }
            return ReportValue(members, adding: ["values": .object(values)])
        case .numbers(let edges, let counts, _, _):
            return ReportValue(
                members,
                adding: ["edges": .list(edges.map { .number($0) }), "counts": .list(counts.map { .integer($0) })])
        }
    }

    fileprivate init?(_ value: ReportValue) {
        guard let name = value["name"]?.stringValue else { return nil }
        self.init(name: name, type: value["type"]?.stringValue, missing: value["missing"]?.count)
        if let listed = value["days"]?.arrayValue?.compactMap(\.intValue) {
            guard listed.count == 2, listed[0] <= listed[1], listed.allSatisfy({ Int32(exactly: $0) != nil }) else {
                return nil
            }
            days = listed[0]...listed[1]
        }
        isUnique = value["unique"] == true
        isQuoted = value["quoted"].map { $0 == true }
        digests = value["cells"]?.stringValue.flatMap { Data(base64Encoded: $0) }.map(Array.init) ?? []
        if case .object(let members) = value["values"] {
            let counts = members.compactMap { member in
                UInt32(member.name, radix: 16).flatMap { key in member.value.count.map { (key, $0) } }
            }
            guard counts.count == members.count else { return nil }
            bins = .categories(Dictionary(counts, uniquingKeysWith: +), others: 0)
        } else if let edges = value["edges"]?.arrayValue?.compactMap(\.doubleValue) {
            guard let counts = value["counts"]?.arrayValue?.compactMap(\.count), counts.count == edges.count + 1,
                !edges.isEmpty, edges == edges.sorted()
            else { return nil }
            bins = .numbers(edges: edges, counts: counts, areLengths: type != "number")
        }
    }

    /// Reads a column of `stats.columns`, which has five quantiles and the ten most frequent values.
    fileprivate init(_ name: String, profile: ReportValue, rows: Int) {
        let kind = profile["type"]?.stringValue
        let type = kind.map { ["integer": "number", "category": "text"][$0] ?? $0 }
        self.init(name: name, type: type, missing: profile["missing"]?.count)
        let present = max(0, rows - (missing ?? 0))
        let top = (profile["top"]?.arrayValue ?? []).compactMap { entry -> (UInt32, Int)? in
            let text = entry["value"].flatMap { $0.stringValue ?? $0.doubleValue?.description }
            guard let text, !text.hasSuffix("…"), let count = entry["count"]?.count else { return nil }
            return (ColumnTally.key(of: text), count)
        }
        let distinct = profile["distinct"]?.count ?? .max
        if distinct <= (type == "number" ? top.count : Self.maxCategories.texts),
            distinct * Self.minRowsPerCategory <= present
        {
            let counts = Dictionary(top, uniquingKeysWith: +)
            bins = .categories(counts, others: max(0, present - counts.values.reduce(0, +)))
        } else if case .object(let members) = profile["quantiles"],
            case let edges = members.compactMap(\.value.doubleValue).sorted(), edges.count == Distribution.levels.count
        {
            let below = Distribution.levels.map { Int(($0 * Double(present)).rounded()) }
            bins = .numbers(edges: edges, counts: Self.differences(below + [present]), areLengths: false, mayTie: true)
        }
    }

    static func differences(_ cumulative: [Int]) -> [Int] { zip(cumulative, [0] + cumulative).map(-) }
}

extension ReportValue {
    /// A number of rows in a file that anybody may have edited.
    var count: Int? { intValue.flatMap { (0...1 << 48).contains($0) ? $0 : nil } }
}
