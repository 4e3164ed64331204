internal import MapReduce
internal import TableIO

/// Judges by its values whether a column can be the label.
enum LabelColumn {
    private static let minRowsForRareValues = 500
    private static let minOtherRows = 3

    /// Whether a column has classes, or else numbers if those are allowed.
    static func fits(_ name: String, in tables: PartitionedTables, mayBeContinuous: Bool) throws -> Bool {
        if mayBeContinuous, tables.isNumeric(name) { return true }
        // The values are needed next if this is the label.
        if !tables.isNumeric(name) { _ = tables.labelValues(name) }
        let samples = tables.summaries("spaced_values", of: name) { SampledValues([$0], .evenlySpaced(1000)) }
        let areNumbers = mayBeContinuous ? tables.areNumbers(name) : nil
        if mayBeContinuous, case let forms = try tables.forms(name).get(), forms.isTagList, !forms.hasObjects {
            // Lists of sentences that rarely repeat are references for a generated text.
            return !(forms.hasSentences && forms.isMostlyDistinct && forms.distinct > 20)
        }
        // The sample usually spares counting the values of the whole column.
        let varied = try samples.get().enumerated().filter { _, sample in
            (sample.distinct + (sample.values < sample.rows ? 1 : 0)) * 4 > sample.rows
        }
        if try varied.isEmpty || areNumbers?.get().allSatisfy(\.self) == true { return true }
        return try varied.mapTogether { split, _ -> Bool in
            let count = try tables.distinctCount(name, in: split)
            return count <= 20 || count * 2 <= tables.rowCounts[split]
        }.allSatisfy(\.self)
    }

    /// Whether the cells are ordered lists, such as the tags of tokens. Those are no classes, however often they repeat.
    static func holdsSequences(_ name: String, in tables: PartitionedTables) throws -> Bool {
        guard !tables.isNumeric(name) else { return false }
        let forms = try tables.forms(name).get()
        return (forms.form == .list || forms.form == .numberList) && !forms.isTagList && forms.distinct > 20
    }

    /// Whether all but a few of many rows have one value, so that nothing could be learned about the others.
    static func isNearlyConstant(_ name: String, in tables: PartitionedTables) throws -> Bool {
        guard tables.rowCount >= minRowsForRareValues, let values = try tables.labelValues(name).get().values else {
            return false
        }
        let counts = values.map(\.count)
        return counts.count > 1 && counts.reduce(0, +) - counts.max()! < minOtherRows
    }

    /// A column to suggest as the label, or nil if none is plausible.
    static func likely(in tables: PartitionedTables, besides roles: ColumnRoles) throws -> String? {
        guard roles.schema.target.isEmpty, roles.target.isEmpty else { return nil }
        let taken = Set(
            ([roles.id, roles.text, roles.answer, roles.time, roles.split, roles.audio].compactMap { $0 } + roles.groups
                + roles.protected + roles.otherIDs).map(\.column))
        let names = tables.splits[0].columnNames
        let named = names.first {
            ColumnName.snakeCased($0).split(separator: "_").contains("label") && $0 != RoleNames.labelSource
        }
        // Unless its name says so, the label is usually the last or first column.
        return try [named, names.last, names.first].compactMap { $0 }.firstTogether { name -> String? in
            guard !taken.contains(name), !roles.schema.replaced.contains(name), !roles.ignored.contains(name),
                !RoleNames.suggestsTime(name)
            else { return nil }
            let first = try tables.firstValues(name).get()[0]
            return (2...20).contains(first.distinct) && first.distinct * 3 <= first.values ? name : nil
        }
    }
}

extension PartitionedTables {
    /// The values of a label column, unless there are too many for classes.
    func labelValues(_ name: String) -> Deferred<FewValues> { fewValues(name, limit: LabelSpellings.maxLabels) }
}
