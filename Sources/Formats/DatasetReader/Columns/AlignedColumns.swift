package import TableIO

/// Matches column names across splits.
enum AlignedColumns {
    /// For each table, the columns to rename to match an earlier table, such as `Text` to `text`, keyed by their old
    /// names.
    ///
    /// Names that differ only in case within one table are left alone.
    static func renamed(_ tables: [Table]) -> [[String: Column]] {
        var names: [String: String] = [:]
        for table in tables {
            for (folded, name) in unique(table) where names[folded] == nil { names[folded] = name }
        }
        return tables.map { table in
            let unique = unique(table)
            var renamed: [String: Column] = [:]
            for (folded, name) in unique {
                guard let wanted = names[folded], wanted != name, table[wanted] == nil else { continue }
                renamed[name] = table[name]!.renamed(wanted)
            }
            return renamed
        }
    }

    /// Maps folded names to original names, omitting any that collide.
    private static func unique(_ table: Table) -> [String: String] {
        var found: [String: String] = [:]
        var repeated: Set<String> = []
        for column in table.columns {
            let folded = ColumnName.folded(column.name)
            if found.updateValue(column.name, forKey: folded) != nil { repeated.insert(folded) }
        }
        return found.filter { !repeated.contains($0.key) }
    }
}

extension Column {
    package func renamed(_ name: String) -> Column {
        Column(name: name, storage: storage, validity: validity).markedNested(isNested).stored(as: storedTypes)
    }
}

extension Table {
    /// Replaces the columns with others of the same length.
    package func replacing(_ columns: [Column], derived: [Column]? = nil) -> Table {
        var table = Table(columns: columns, derived: derived ?? self.derived, notes: notes, lines: lines)
        table.separator = separator
        return table
    }
}
