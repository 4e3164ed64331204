internal import QuorumCore
internal import ServiceRecords

extension SourceStore.Transaction {
    /// Lists the files in the fields of some chunks of a source.
    ///
    /// - Throws: `.quotaFull` if the project has no room for them.
    func recordFiles(of source: SourceID, rows: ClosedRange<Int>, in project: Project) throws(StoreError) {
        let form = project.form
        guard !form.fileFields.isEmpty else { return }
        var entries: [[SQLValue]] = []
        for row in try all(
            "SELECT id, metadata FROM chunk WHERE source = $1 AND ordinal BETWEEN $2 AND $3 AND files_erased = 0",
            source, rows.lowerBound,
            rows.upperBound)
        {
            let (chunk, metadata) = try row.decode(ChunkID.self, String?.self)
            let values = TaskFields(of: form, text: nil, metadata: metadata).values
            var seen: Set<String> = []
            for file in form.fields.flatMap({ $0.storedFiles(in: values[$0.name]) })
            where seen.insert(file.sha256).inserted {
                entries.append([chunk.sql, file.sha256.sql, file.bytes.sql])
            }
        }
        guard !entries.isEmpty else { return }
        // A repeated import may fill gaps between chunks that are listed already.
        try run(
            "DELETE FROM chunk_file WHERE chunk IN (SELECT id FROM chunk WHERE source = $1 AND ordinal BETWEEN $2 AND $3)",
            source, rows.lowerBound, rows.upperBound)
        try insert(entries, into: "chunk_file", ["chunk", "sha256", "bytes"])
        guard let quota = try storageRules(of: project.id, locking: true).quota else { return }
        let usage = try storageUsage(of: project.id)
        guard usage.bytes + usage.pendingBytes > quota else { return }
        throw StoreError(
            .quotaFull,
            "With these files the project would use \(usage.bytes + usage.pendingBytes) of its \(quota) bytes; ask an "
                + "admin to raise its quota, or erase files.")
    }
}
