internal import CoreAlgorithms
internal import MapReduce
internal import TableIO

/// Normalises localised numbers and dates, such as `1.234,50 €` and `27.10.2025`, and missing-value markers such as
/// `?`.
///
/// Other columns are unchanged. Separators are interpreted per column, falling back on the file's other columns if
/// ambiguous.
struct NormalisedValues {
    /// The converted columns of each table, by name.
    let columns: [[String: Column]]
    /// Notes for the report.
    let notes: [String]

    init(_ tables: [Table], declared: [String: DeclaredColumn] = [:], threads: Int) {
        let names = ValueConversions.textColumns(of: tables)
        let values = names.map { name in
            ColumnValues(
                tables.indices.map { table in tables[table][name].map { PartColumn(whole: $0, table: table) } })
        }
        let inferred = parallelMap(names.count, threads: threads) { InferredColumn(values[$0].evidence) }
        let converter = ColumnConverter(inferred, separators: tables.map(\.separator), declared: declared)
        let read = parallelMap(names.count, threads: threads) { index in
            let decision = converter.decide(inferred[index], values[index].evidence(after:))
            return (columns: values[index].converted(by: decision.conversion), notes: decision.notes)
        }
        columns = ValueConversions.byTable(zip(names, read.map(\.columns)), count: tables.count)
        notes = ValueNotes(zip(names, read.map(\.notes))).sentences
    }
}

/// What `NormalisedValues` does, decided once for tables that are in parts.
struct ValueConversions: Codable {
    /// The columns that change.
    private var conversions: [String: Conversion] = [:]
    let notes: [String]

    /// - Parameter askAhead: Asks for other summaries to be computed in the first pass over the data.
    init(_ tables: PartitionedTables, declared: [String: DeclaredColumn], askAhead: () -> Void) throws {
        let names = Self.textColumns(of: tables.shapes.map(\.table))
        func summary<Summary: Mergeable>(
            _ fact: String, of name: String, _ summarise: @escaping (ColumnValues) -> Summary
        ) throws -> Summary {
            try tables.summary("\(fact).\(name)") { summarise(ColumnValues(tables.columns(name, of: $0))) }.get()
        }
        let sampled: [ValueEvidence]
        do {
            sampled = try names.mapTogether { try summary("values", of: $0, \.likelyEvidence) }
        } catch let pending as Pending {
            askAhead()
            throw pending
        }
        let inferred = try zip(names, sampled).mapTogether { name, evidence in
            InferredColumn(evidence.isSufficient ? evidence : try summary("all_values", of: name, \.evidence))
        }
        let converter = ColumnConverter(inferred, separators: tables.shapes.map(\.table.separator), declared: declared)
        let decisions = try zip(names, inferred).mapTogether { name, column in
            try converter.decide(column) { rewriting in
                try summary("rewritten_values", of: name) { $0.evidence(after: rewriting) }
            }
        }
        for (name, decision) in zip(names, decisions) {
            if case .unchanged = decision.conversion { continue }
            conversions[name] = decision.conversion
        }
        notes = ValueNotes(zip(names, decisions.map(\.notes))).sentences
    }

    var isEmpty: Bool { conversions.isEmpty }

    /// The converted columns of each of one part's tables, by name.
    func columns(of tables: [Table]) -> [[String: Column]] {
        let converted = conversions.map { name, conversion in
            let values = ColumnValues(tables.map { table in table[name].map { PartColumn(whole: $0) } })
            return (name, values.converted(by: conversion))
        }
        return Self.byTable(converted, count: tables.count)
    }

    /// The columns that are text in some table, in order of appearance.
    fileprivate static func textColumns(of tables: [Table]) -> [String] {
        var known: Set<String> = []
        return tables.flatMap { $0.columns.map(\.name) }.filter { name in
            known.insert(name).inserted && tables.contains { $0[name]?.isUTF8 == true }
        }
    }

    fileprivate static func byTable(_ converted: some Sequence<(String, [Column?])>, count: Int) -> [[String: Column]] {
        var tables = [[String: Column]](repeating: [:], count: count)
        for (name, columns) in converted {
            for (table, column) in columns.enumerated() { tables[table][name] = column }
        }
        return tables
    }
}
