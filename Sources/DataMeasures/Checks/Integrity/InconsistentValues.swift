internal import DatasetReader
internal import TableIO

/// `integrity.values`: finds values that are inconsistent with the rest of their column.
///
/// - Mixed numbers and text, if the rarer type makes up at most 10 % of the cells.
/// - Several spellings of a missing value.
/// - Constant columns.
/// - Cells with only punctuation.
/// - Values that differ only in case, whitespace or punctuation.
/// - Garbled or invisible characters.
/// - Texts whose log length is more than eight robust standard deviations from the median, if they make up at most 1 %
///   of the distinct values.
struct InconsistentValues: InMemoryCheck {
    let id = "integrity.values"
    let title = "Inconsistent values"

    func measure(_ data: MeasuredData) -> Finding {
        guard let first = data.splits.first, data.splits.contains(where: { $0.rowCount > 0 }) else {
            return .skipped("there are no rows")
        }
        let names = first.columnNames.filter(data.hasColumn)
        // Inspect the cells as they appear in the files, before any conversion.
        let originals = Dictionary(
            uniqueKeysWithValues: names.map { name in (name, data.splits.map { $0.original(name)! }) })
        let text = data.roles.text?.column
        let ignored = data.input.bookkeeping.union([data.roles.split?.column].compactMap { $0 })
        let texts = names.filter { name in originals[name]!.allSatisfy(\.isUTF8) }
        let unconverted = texts.filter { name in data.splits.allSatisfy { $0.originals[name] == nil } }
        var codes = Dictionary(uniqueKeysWithValues: zip(unconverted, data.valueCodes(unconverted)))
        for name in texts where codes[name] == nil { codes[name] = ValueCodes(originals[name]!) }
        let codesByName = codes
        let found = parallelMap(names.count, threads: data.settings.threads) { index in
            let name = names[index]
            return ColumnAnomalies(originals[name]!, codesByName[name], isFreeText: name == text)
        }.filter { !$0.isClean && !ignored.contains($0.name) }
        let table = ColumnAnomalies.table
        return .measured(
            Measurement(
                verdict: found.isEmpty ? .pass : .warn, summary: summary(found, names.count),
                advice:
                    "Use one spelling for each value and for missing values, fix encoding errors at the source, and "
                    + "drop constant columns.",
                values: ["columns": table.values(found)], examples: examples(found, data),
                figures: found.isEmpty ? [] : [table.figure("Columns with inconsistent values", found)],
                rows: { found.flatMap { codesByName[$0.name].map($0.flaggedRows) ?? [] } }))
    }

    private func summary(_ found: [ColumnAnomalies], _ count: Int) -> String {
        guard let worst = found.first else { return "no inconsistent values in \(Wording.count(count, "column"))" }
        return "\(Wording.count(found.count, "column")) \(found.count == 1 ? "has" : "have") inconsistencies, such as "
            + "'\(worst.name)': \(worst.phrases.joined(separator: ", "))"
    }

    private func examples(_ found: [ColumnAnomalies], _ data: MeasuredData) -> [ReportValue] {
        found.flatMap { column in
            column.examples.map { example -> ReportValue in
                let split = data.splits[example.table]
                let text = split.original(column.name)?.text(example.row).map(Excerpt.of)
                return ReportValue(
                    split.qualifiedLocation(of: example.row),
                    adding: [
                        "column": .text(column.name),
                        "what": .text(example.kind.rawValue),
                        "text": ReportValue(text),
                    ])
            }
        }.prefix(data.settings.exampleLimit).map { $0 }
    }
}
