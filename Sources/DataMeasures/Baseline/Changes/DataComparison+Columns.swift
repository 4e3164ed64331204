internal import QuorumCore

/// Changes of the columns, their types, periods and keys.
extension DataComparison {
    /// The columns that are gone, have another type, or are new.
    var columnChanges: [Finding] {
        func changed(_ find: (SplitVersions) -> [String], _ describe: (_ column: String, _ splits: [String]) -> Finding)
            -> [Finding]
        {
            let found = splits.map(find)
            return found.distinct.filter { !$0.isEmpty }.flatMap { names -> [Finding] in
                let places = found.indices.filter { found[$0] == names }.map { splits[$0].now.name }
                return names.map { describe($0, places) }
            }
        }
        func names(of columns: [String], without others: [String]) -> [String] {
            let others = Set(others)
            return columns.filter { !others.contains($0) }
        }
        let gone = changed {
            names(of: $0.before.columns.map(\.name), without: $0.now.columns.map(\.name))
        } _: {
            finding("absent", .fail, "the column '\($0)' is gone\(place($1))", column: $0, in: $1)
        }
        let added = changed {
            names(of: $0.now.columns.map(\.name), without: $0.before.columns.map(\.name))
        } _: {
            finding("added", .warn, "the column '\($0)' is new\(place($1))", column: $0, in: $1)
        }
        return gone + columns.compactMap { typeChange(of: $1, in: [$0.now.name]) } + added
    }

    private func typeChange(of column: ColumnVersions, in splits: [String]) -> Finding? {
        let (now, before) = (column.now, column.before)
        if before.type == "text", now.type != "text", now.hasColumnMarkers, earlier.lacksColumnMarkers {
            return finding(
                "type", .warn,
                "'\(now.name)'\(place(splits)) is text in the baseline, whose release did not know its marker of missing "
                    + "values; write a new baseline", column: now.name, in: splits)
        }
        if ![nil, now.type, RecordedColumn.emptyType].contains(before.type), now.type != RecordedColumn.emptyType {
            return finding(
                "type", .fail, "'\(now.name)' had the type \(before.type!), and has \(now.type) now\(place(splits))",
                column: now.name, in: splits)
        }
        guard before.isQuoted == false, now.isQuoted == true else { return nil }
        return finding(
            "stored_type", .warn, "'\(now.name)' has \(now.type)s that are now stored as strings\(place(splits))",
            column: now.name, in: splits)
    }

    var periodChanges: [Finding] {
        columns.compactMap { split, column in
            let (name, splits) = (column.now.name, [split.now.name])
            return column.periodChange(
                novelty: split.novelty ?? 1, moves: split.history.moves(ofDaysIn: name),
                pause: earlier.history.days(until: day), place: place(splits)
            ).map { finding($0.kind.rawValue, .warn, $0.statement, column: name, in: splits) }
        }
    }

    var repeatedKeys: [Finding] {
        columns.compactMap { split, column in
            let (name, splits) = (column.now.name, [split.now.name])
            guard let rows = column.newRepeats(novelty: split.novelty ?? 1) else { return nil }
            return finding(
                "repeats", .warn,
                "'\(name)' was unique, and now repeats a value in \(count: rows) row\(plural: rows)\(place(splits))",
                column: name, in: splits, size: .init(rows: rows, of: split.now.rows))
        }
    }
}
