internal import MapReduce
internal import QuorumCore
internal import TableIO

extension ColumnRoles {
    /// Resolves the column names that the user specified against the data.
    ///
    /// Names match ignoring case and surrounding whitespace. `none` disables the label, text or ID role, unless a
    /// column has that name. Only the label may be missing from some of the splits.
    func resolved(in partitioned: PartitionedTables) throws -> ColumnRoles {
        let (tables, paths) = (partitioned.splits.map(\.table), partitioned.splits.map(\.displayPath))
        var resolved = self
        // Returns the role under the column's actual name. For `none`, it disables `kind` in `resolved` instead.
        func column(_ role: Role?, _ kind: Kind? = nil) throws(DatasetError) -> Role? {
            guard let role, role.choice == .given else { return role }
            let matching = tables.indices.filter { Self.name(role.column, in: tables[$0]) != nil }
            let isAbsent = kind == .label ? matching.isEmpty : matching.count < tables.count
            if isAbsent && mayBeAbsent.contains(role.column) || kind != nil && matching.isEmpty && role.column == "none"
            {
                if let kind { resolved.disabled.insert(kind) }
                return nil
            }
            let missing = tables.indices.first { !matching.contains($0) }
            guard let first = matching.first, missing == nil || kind == .label else {
                throw Self.unknown(role.column, in: tables[missing!], path: paths[missing!])
            }
            return Role(Self.name(role.column, in: tables[first])!)
        }
        resolved.label = try column(label, .label)
        resolved.text = try column(text, .text)
        resolved.id = try column(id, .id)
        resolved.time = try column(time)
        resolved.audio = try column(audio.map { try Self.audioField($0, in: partitioned) })
        resolved.split = try column(split)
        resolved.groups = try Self.all(groups, column)
        resolved.protected = try Self.all(protected, column)
        resolved.input = try listed(
            resolved.setAsidePartialInput(in: partitioned), in: partitioned, isInAllSplits: true)
        resolved.target = try listed(target, in: partitioned, isInAllSplits: false)
        resolved.ignored = try listed(ignored, in: partitioned, isInAllSplits: false)
        try resolved.checkLists(path: paths[0])
        return resolved
    }

    /// Records the columns of `input` that not all splits have, if that is allowed, and returns the others.
    private mutating func setAsidePartialInput(in tables: PartitionedTables) -> [String] {
        guard allowsPartialInput else { return input }
        func splitCount(_ wanted: String) -> Int {
            tables.splits.count { Self.name(wanted, in: $0.table) ?? Self.name(wanted + ".bytes", in: $0.table) != nil }
        }
        let names = input.flatMap { splitCount($0) > 0 ? [$0] : $0.split(separator: ",").map(String.init) }
        guard names.contains(where: { splitCount($0) == tables.splits.count }) else { return input }
        absentInput = isOfSubset ? names.filter { splitCount($0) == 0 } : []
        partialInput = names.filter { (1..<tables.splits.count).contains(splitCount($0)) }
        return names.filter { !absentInput.contains($0) && !partialInput.contains($0) }
    }

    private func listed(
        _ names: [String], in tables: PartitionedTables, isInAllSplits: Bool
    ) throws(DatasetError) -> [String] {
        func actual(_ wanted: String, in table: Table) -> String? {
            Self.name(wanted, in: table) ?? Self.name(wanted + ".bytes", in: table)
        }
        func find(_ wanted: String) -> String? { tables.splits.lazy.compactMap { actual(wanted, in: $0.table) }.first }
        var found: [String] = []
        for wanted in names.flatMap({ find($0) != nil ? [$0] : $0.split(separator: ",").map(String.init) }) {
            let lacking = tables.splits.first { actual(wanted, in: $0.table) == nil }
            guard let name = find(wanted), lacking == nil || !isInAllSplits else {
                if mayBeAbsent.contains(wanted) { continue }
                throw Self.unknown(wanted, in: lacking!.table, path: lacking!.displayPath)
            }
            if !found.contains(name) { found.append(name) }
        }
        return found
    }

    private func checkLists(path: String) throws(DatasetError) {
        guard text == nil || input.isEmpty else {
            throw DatasetError(
                "usage", path, "\(option: .text) and \(option: .input) both say what the input is; pass only one")
        }
        let all = input + target + ignored + [label, text].compactMap { $0?.column }.filter { !target.contains($0) }
        guard let twice = all.first(where: { name in all.count { $0 == name } > 1 }) else { return }
        throw DatasetError("usage", path, "column '\(twice)' is given two roles; name it once")
    }

    private static func all(
        _ roles: [Role], _ column: (Role?, Kind?) throws(DatasetError) -> Role?
    ) throws(DatasetError) -> [Role] {
        var found: [Role] = []
        for role in roles { if let role = try column(role, nil) { found.append(role) } }
        return found
    }

    /// A Hugging Face `Audio` column is read as `NAME.bytes` and `NAME.path`. Picks the one with the recordings.
    private static func audioField(_ role: Role, in tables: PartitionedTables) throws -> Role {
        guard let first = tables.splits.first?.table, name(role.column, in: first) == nil,
            let bytes = name(role.column + ".bytes", in: first)
        else { return role }
        let isEmbedded = try tables.hasValues(bytes).get().contains(true)
        return Role(isEmbedded ? bytes : role.column + ".path", role.choice)
    }

    /// The table's own name for a column.
    private static func name(_ wanted: String, in table: Table) -> String? {
        if table[wanted] != nil { return wanted }
        let matches = table.columns.map(\.name).filter { ColumnName.folded($0) == ColumnName.folded(wanted) }
        return matches.count == 1 ? matches[0] : nil
    }

    static func unknown(_ name: String, in table: Table, path: String) -> DatasetError {
        let names = table.columns.map(\.name)
        let suggestion: Message = Suggestion.nearest(to: name, among: names).map { "; did you mean '\($0)'?" } ?? ";"
        return DatasetError(
            "unknown_column", path,
            "there is no column '\(name, as: .subject)'\(suggestion) the columns are: \(names.joined(separator: ", "))")
    }
}
