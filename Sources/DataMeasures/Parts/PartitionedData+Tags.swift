internal import DatasetReader
internal import MapReduce
internal import TableIO

extension PartitionedData {
    /// Runs a check of classes on the single tags of multi-label data, as if each tag of each example were a row.
    func measureTags(with check: some Check) throws -> CheckOutcome {
        // A name of its own keeps the summaries apart from those of the whole sets.
        let (label, name) = (labelColumn!, labelColumn! + "[]")
        var roles = ColumnRoles(label: ColumnRoles.Role(name))
        roles.schema.hasSingleTags = true
        roles.unlabeledSplits = Set(splits.indices.filter { !hasLabels($0) }.map { splits[$0].name })
        func dataset(_ column: (_ split: Int) -> Column?) -> Dataset {
            Dataset(
                splits: splits.enumerated().map { index, split in
                    let sets = column(index) ?? Column(nulls: 0, name: name)
                    return Dataset.Split(name: split.name, table: Table(columns: [TagSets.exploded(sets, name: name)]))
                }, roles: roles)
        }
        let tags = parts.map { part in dataset { part.splits[$0].table[label] } }
        let counts = try tags.reduce("tags.counts") { $0.splits.map(\.rowCount) }.get()
        let outline = DatasetOutline(shapes: dataset { _ in nil }, rowCounts: counts)
        let parts = tags.map { [settings] in MeasuredData($0, of: outline, settings: settings) }
        let finding = try check.measure(PartitionedData(parts, of: outline, settings: settings))
        guard case .measured(var measurement) = finding else { return finding }
        measurement.rows = nil
        for index in measurement.findings.indices where measurement.findings[index].column == name {
            measurement.findings[index].column = label
        }
        return .measured(measurement)
    }
}
