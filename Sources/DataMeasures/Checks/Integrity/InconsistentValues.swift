internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `integrity.values`: finds values that are inconsistent with the rest of their column.
///
/// - Mixed numbers and text, if the rarer type makes up at most 10 % of the cells.
/// - Several spellings of a missing value.
/// - Constant columns.
/// - Cells with only punctuation.
/// - Values that are the same but for case or whitespace.
/// - Garbled or invisible characters.
/// - Texts whose log length is more than eight robust standard deviations from the median, if they make up at most 1 %
///   of the distinct values.
///
/// Any column of sentences has a few odd cells, so those warn only above a share of the rows. Columns that are only
/// about the row are reported, but never warn. Only garbled characters are a defect.
struct InconsistentValues: Check {
    let id = "integrity.values"
    let title = "Inconsistent values"
    let approach = CheckApproach.search
    let tier = Tier.observation
    let traits: Set<CheckTrait> = [.notesFewRows]
    let advice = "Correct them, and use one spelling for each value."

    static let warnTextShare = Threshold(
        "integrity.values.texts_warn", 0.01,
        "share of odd cells in a column of sentences at which the check warns; in other columns, one is enough",
        within: 0...1, isPerColumn: true)
    var thresholds: [Threshold] { [Self.warnTextShare] }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let first = data.splits.first, data.splits.contains(where: { $0.rowCount > 0 }) else {
            return .skipped("there are no rows")
        }
        let names = first.columnNames.filter(data.hasColumn)
        let ignored = data.outline.bookkeeping.union([data.roles.split?.column].compactMap { $0 })
        let contents = names.filter { !ignored.contains($0) }.flatMap { name in
            data.schema.contents(of: name).filter(data.hasColumn).map { (name: name, column: $0) }
        }
        var found = try inspect(contents.map(\.column), data)
        for index in found.indices { found[index].name = contents[index].name }
        found.removeAll(where: \.isClean)
        let aboutRow = data.schema.metadata.union(([data.roles.id] + data.roles.otherIDs).compactMap { $0?.column })
        let notable = found.filter { column in
            let odd = Double(column.cells.rows.values.reduce(0, +))
            return !aboutRow.contains(column.name)
                && (!column.isFreeText
                    || odd > 0 && odd >= data[Self.warnTextShare, column.name] * Double(data.rowCount))
        }.sorted { !$0.isHarmless && $1.isHarmless }
        let ordered = notable + found.filter { column in !notable.contains { $0.name == column.name } }
        let table = ColumnAnomalies.table(data)
        // A constant column may be intended, but not a table in which nothing varies.
        let nothingVaries = notable.count(where: \.isConstant) >= contents.count { !aboutRow.contains($0.name) }
        let findings = ordered.flatMap { column in
            column.findings(Verdict(warns: notable.contains { $0.name == column.name }), data)
        }.map { $0.with(tier: nothingVaries ? .defect : nil) }
        let examples = ordered.flatMap { column in column.cells.examples.map { $0.reported(column: column.name) } }
        return .measured(
            Measurement(
                findings: findings,
                overview: found.isEmpty
                    ? "no inconsistent values in \(Wording.count(names.count, "column"))" : findings.summary,
                values: ["columns": table.values(found)],
                examples: Array(examples.prefix(data.settings.exampleLimit)),
                figures: found.isEmpty ? [] : [table.figure("Columns with inconsistent values", found)],
                rows: try data.flaggedRows { whole in found.flatMap { $0.flaggedRows(in: whole) } }))
    }

    private func inspect(_ names: [String], _ data: PartitionedData) throws -> [ColumnAnomalies] {
        let texts = data.schema.replaced.union(data.textColumns)
        guard let whole = try data.parts.whole else {
            return try names.mapTogether { name in
                try ColumnAnomalies(
                    name, data.parts.map { DistinctCells(name, in: $0) }, isFreeText: texts.contains(name))
            }
        }
        let unconverted = names.filter(whole.isUnconvertedText)
        let codes = Dictionary(zip(unconverted, whole.valueCodes(unconverted))) { first, _ in first }
        // A `Job` is not thread-safe, so each column gets its own job.
        let results = parallelMap(names.count, threads: data.settings.threads) { [splits = whole.splits] index in
            let name = names[index]
            let values = Job().parts { _ in DistinctCells(name, splits, shared: codes[name]) }
            return Result { try ColumnAnomalies(name, values, isFreeText: texts.contains(name)) }
        }
        return try results.map { try $0.get() }
    }
}
