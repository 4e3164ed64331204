/// Finds the files that complete the rows of another file, such as its labels or answers.
extension Arrangement {
    /// Among more files than this, none are paired.
    private static let maxPairedFiles = 2000

    /// Moves each such file from `sources` or `others` into the joins of the source that it completes.
    mutating func addJoins(to sources: inout [TableSource], others: [String]) {
        let unknown = others.map { TableSource(files: [$0], split: SplitName.of($0)) }
        let candidates = (sources + unknown).filter { $0.files.count == 1 }
        guard candidates.count <= Self.maxPairedFiles else { return }
        let words = Dictionary(candidates.map { ($0.files[0], Set(PathWords.words(of: $0.files[0]))) }) { $1 }
        let indices = Dictionary(grouping: sources.indices.filter { sources[$0].files.count == 1 }) {
            sources[$0].split
        }
        var joined: Set<String> = []
        var completed: Set<String> = []
        for partner in candidates.sorted(by: { evidence.size(of: $0) < evidence.size(of: $1) }) {
            guard !completed.contains(partner.files[0]) else { continue }
            let own = words[partner.files[0]]!
            // The paths differ in a word or two, as `train.jsonl` and `train-labels.lst` do.
            let near = (indices[partner.split] ?? []).compactMap { index -> (index: Int, distance: Int)? in
                let file = sources[index].files[0]
                let shared = words[file]!.count(where: own.contains)
                let (lost, added) = (words[file]!.count - shared, own.count - shared)
                let isNear = lost <= 1 && added <= 2 && file != partner.files[0] && !joined.contains(file)
                return isNear ? (index, 2 * lost + added) : nil
            }
            for (index, _) in near.sorted(by: { $0.distance < $1.distance }).prefix(3) {
                guard let join = join(partner, to: sources[index]) else { continue }
                sources[index].joins.append(join)
                joined.insert(join.path)
                completed.insert(sources[index].files[0])
                ask(.join, about: [sources[index].name, join.path], columns: join.keys)
                break
            }
        }
        sources.removeAll { joined.contains($0.files[0]) }
        for file in joined { leftOut[file] = .joined }
    }

    private func join(_ partner: TableSource, to source: TableSource) -> DatasetDescription.Join? {
        let path = partner.files[0]
        guard evidence.size(of: partner) < evidence.size(of: source), let head = evidence.head(of: source) else {
            return nil
        }
        let label = head.names.contains("label") ? "target" : "label"
        if DataFile.Format(path: path) == nil, evidence.head(of: partner)?.names.count ?? 1 == 1 {
            let isText = DataFile.Format(path: source.files[0]) == nil && head.names.count == 1
            guard !isText || partner.split != nil, let count = evidence.lineCount(of: path), count > 1,
                count == (isText ? evidence.lineCount(of: source.files[0]) : evidence.summary(of: source)?.rowCount)
            else { return nil }
            let name = evidence.head(of: partner)?.textColumns.isEmpty == false ? "target" : label
            return DatasetDescription.Join(path: path, rename: [FileEdit.lineColumn: name])
        }
        guard let columns = evidence.head(of: partner)?.names, !columns.isEmpty,
            !Set(columns).isSuperset(of: head.names)
        else {
            return nil
        }
        // A table without a header numbers its columns. The first of several is then its key.
        var rename: [String: String] = [:]
        if columns[0] == "column_1", columns.count <= 2 { rename[columns.last!] = label }
        let isNumbered = columns.count > 1 && columns[0] == "column_1" && !head.names.contains("column_1")
        if isNumbered { rename[columns[0]] = head.names[0] }
        let shared = isNumbered ? [columns[0]] : columns.filter { rename[$0] == nil && head.names.contains($0) }
        guard shared.count < columns.count, shared.count == (columns.count == 1 ? 0 : 1),
            let own = evidence.summary(of: source), let other = evidence.summary(of: partner),
            own.rowCount == other.rowCount, own.rowCount > 1,
            shared.allSatisfy({ own.sharedCount(of: rename[$0] ?? $0, with: other, $0) == own.rowCount })
        else { return nil }
        return DatasetDescription.Join(path: path, keys: shared.map { rename[$0] ?? $0 }, rename: rename)
    }
}
