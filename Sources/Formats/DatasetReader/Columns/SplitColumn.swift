internal import MapReduce
internal import TableIO

/// The column that says which split each row is in.
enum SplitColumn {
    /// A column with more distinct values is not a split column.
    static let maxSplits = 20
    /// A longer cell is no split name with spaces around it, and would be slow to trim.
    private static let maxPaddedLength = 256

    /// Finds the split column among those that all splits have, unless the user has specified it.
    static func find(
        in tables: PartitionedTables, specified: ColumnRoles.Role? = nil
    ) throws -> (role: ColumnRoles.Role, values: FewValues)? {
        if let specified { return (specified, try tables.fewValues(specified.column, limit: maxSplits).get()) }
        let shared = tables.sharedColumns
        let byWords = Dictionary(grouping: shared, by: ColumnName.snakeCased)
        let named = (RoleNames.possibleSplits + RoleNames.splitFlags).flatMap { byWords[$0] ?? [] }
        let texts = shared.filter { tables.types(of: $0).allSatisfy { $0 == .utf8 } }
        let candidates = named.map { ColumnRoles.Role($0, .byName) } + texts.map { ColumnRoles.Role($0, .byValues) }
        return try candidates.firstTogether { role -> (role: ColumnRoles.Role, values: FewValues)? in
            let values = try Self.values(of: role, in: tables).get()
            guard let names = values.values.flatMap({ Self.names($0, column: role.column) }) else { return nil }
            return role.choice == .byName || areSplitWords(names.keys.map { $0.lowercased() }) ? (role, values) : nil
        }
    }

    private static func values(of role: ColumnRoles.Role, in tables: PartitionedTables) -> Deferred<FewValues> {
        guard role.choice == .byValues else { return tables.fewValues(role.column, limit: maxSplits) }
        return tables.summary("split_words", of: role.column) { parts in
            parts.map(\.column).allSatisfy(beginsWithSplits) ? FewValues(parts, limit: maxSplits) : .tooMany
        }
    }

    /// A column of any name is accepted if its values are all split names, including a training split.
    private static func areSplitWords(_ values: [String]) -> Bool {
        values.allSatisfy { SplitWords.ordered.contains($0) } && values.contains { $0.hasPrefix("train") }
            && Set(values).count > 1
    }

    /// Maps each value to a split name. Returns nil if the values are not split names.
    ///
    /// `Train` and `train` are merged under the more frequent spelling. A flag such as `is_train` yields two splits.
    static func names(_ counted: [FewValues.Value], column: String) -> [String: String]? {
        let words = ColumnName.snakeCased(column)
        let values = counted.map(\.text).filter { !$0.isEmpty }
        if RoleNames.splitFlags.contains(words) { return flags(values, split: String(words.dropFirst(3))) }
        let areFolds = words.hasSuffix("fold") && values.count > 1 && values.allSatisfy { Int($0) != nil }
        guard values.allSatisfy({ SplitName.isFileName(trimmed($0)) }),
            areFolds || values.contains(where: { SplitName.of($0) != nil })
        else { return nil }
        let spellings = LabelSpellings(values: counted)
        var names = Dictionary(values.map { ($0, trimmed($0)) }, uniquingKeysWith: { first, _ in first })
        for joined in spellings.merged {
            for other in joined.others { names[other] = trimmed(joined.label) }
        }
        return names
    }

    /// Maps true values to `split`, and false ones to `train`, or to `test` if `split` is the training split.
    private static func flags(_ values: [String], split: String) -> [String: String]? {
        var names: [String: String] = [:]
        for value in values {
            switch LabelSpellings.key(value) {
            case "1", "true", "yes", "y", "t": names[value] = split
            case "0", "false", "no", "n", "f": names[value] = split.hasPrefix("train") ? "test" : "train"
            default: return nil
            }
        }
        return names.isEmpty ? nil : names
    }

    /// A quick check that the first rows contain only split names.
    private static func beginsWithSplits(_ column: Column) -> Bool {
        (0..<min(column.count, 1000)).lazy.compactMap(column.text).allSatisfy {
            $0.isEmpty || $0.utf8.count <= maxPaddedLength && SplitWords.ordered.contains(trimmed($0).lowercased())
        }
    }

    private static func trimmed(_ text: String) -> String {
        String(text.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed())
    }
}
