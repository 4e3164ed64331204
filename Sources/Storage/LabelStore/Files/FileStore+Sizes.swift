internal import MediaStorage
internal import QuorumCore
package import ServiceRecords

/// How much of one kind a project stores.
package struct StoredAmount: Sendable, Hashable {
    package let kind: String
    package var files = 0
    package var bytes: Int64 = 0
    package let isInQuota: Bool
    package let isEstimated: Bool

    /// All kinds, without any bytes.
    package static var nothing: [StoredAmount] { DeclaredFile.all.compactMap(\.share).map(StoredAmount.init) }

    fileprivate init(_ share: StorageShare) {
        kind = share.name
        isInQuota = share.quota != .exempt
        isEstimated = share.isEstimated
    }
}

/// A folder, or some rows, whose size is not known or has changed.
package struct UnmeasuredPart: Sendable {
    /// Sizes are stored under this name, which for a folder is its prefix.
    fileprivate let name: String
    fileprivate let project: ProjectID
    fileprivate let stamp: String
    /// The query that measures the rows, and its argument.
    fileprivate var scan: (sql: String, id: Int64)?

    /// The prefix to list in the media store, or nil for rows.
    package var folder: String? { scan == nil ? name : nil }
}

extension FileStore {
    package typealias Size = (files: Int, bytes: Int64)

    /// The projects that may have any bytes, including the deleted ones that can still be restored.
    package func projects() async throws(StoreError) -> [ProjectID] {
        try await readAll("SELECT id FROM project WHERE COALESCE(purge_stage, '') <> 'done' ORDER BY id")
    }

    /// A part that has changed counts with its last known size.
    package func amounts(in project: ProjectID) async throws(StoreError) -> [StoredAmount] {
        try await read { (db) throws(StoreError) in
            try DeclaredFile.all.compactMap(\.share).map { (share) throws(StoreError) in
                var amount = StoredAmount(share)
                (amount.files, amount.bytes) = try db.size(of: share, in: project)
                return amount
            }
        }
    }

    /// The parts come kind by kind, and the many folders of chunks come last.
    package func unmeasuredParts(in project: ProjectID) async throws(StoreError) -> [UnmeasuredPart] {
        try await read { (db) throws(StoreError) in
            try DeclaredFile.all.compactMap(\.share).map { (share) throws(StoreError) in
                try db.unmeasuredParts(of: share, in: project)
            }.sorted { $0.count < $1.count }.flatMap { $0 }
        }
    }

    /// Measures a part that is no folder.
    package func size(ofRows part: UnmeasuredPart) async throws(StoreError) -> Size {
        guard let scan = part.scan else { return (0, 0) }
        return try await read { (db) throws(StoreError) in try db.one(scan.sql, scan.id).decode(Int.self, Int64.self) }
    }

    package func record(_ sizes: [(part: UnmeasuredPart, size: Size)]) async throws(StoreError) {
        try await writeUnmarked { (db) throws(StoreError) in
            for (part, size) in sizes {
                try db.run(
                    """
                    INSERT INTO stored_size (name, project, stamp, files, bytes) VALUES ($1, $2, $3, $4, $5)
                    ON CONFLICT (name, project) DO UPDATE
                    SET stamp = excluded.stamp, files = excluded.files, bytes = excluded.bytes
                    """, part.name, part.project, part.stamp, size.files, size.bytes)
            }
        }
    }

    /// Forgets the sizes of the files that no backup has, and that an operator may delete by hand.
    package func forgetSizesOfRegeneratedFiles() async throws(StoreError) {
        try await writeUnmarked { (db) throws(StoreError) in
            for kind in DeclaredFile.all where kind.backup == .regenerated { try db.forgetSizes(under: kind.prefix) }
        }
    }
}

extension Connection {
    /// The part of a project's storage that counts against its quota.
    func storageUsage(of project: ProjectID) throws(StoreError) -> StorageUsage {
        func total(_ quota: StorageShare.Quota) throws(StoreError) -> FileStore.Size {
            try DeclaredFile.all.compactMap(\.share).filter { $0.quota == quota }
                .map { (share) throws(StoreError) in try size(of: share, in: project) }
                .reduce((0, 0)) { ($0.files + $1.files, $0.bytes + $1.bytes) }
        }
        let stored = try total(.stored)
        let reserved = try total(.reserved)
        return StorageUsage(
            files: stored.files, bytes: stored.bytes, pendingFiles: reserved.files, pendingBytes: reserved.bytes)
    }

    /// Has the folders measured again from which a file was deleted.
    func forgetSizes(around file: ErasedFile) throws(StoreError) {
        func forget(_ folder: String) throws(StoreError) { try run("DELETE FROM stored_size WHERE name = $1", folder) }
        switch file {
        case .blob: break
        case .media(let key), .chunk(let key), .manifests(let key):
            try forget(MediaKey.media + key.prefix { $0 != "/" } + "/")
        case .model(let job): try forget(MediaKey.models + job + "/")
        case .export(let path): try forget(MediaKey.exports + path + "/")
        case .result(let digest):
            try forget(MediaKey.report(digest) + "/")
            try forgetSizes(under: MediaKey.exports(digest) + "/")
        }
    }

    fileprivate func forgetSizes(under prefix: String) throws(StoreError) {
        try run("DELETE FROM stored_size WHERE name LIKE $1", prefix + "%")
    }

    fileprivate func size(of share: StorageShare, in project: ProjectID) throws(StoreError) -> FileStore.Size {
        var queries: [String] = []
        if case .recorded(let recorded) = share.size { queries = recorded }
        if let parts = share.parts {
            queries = [
                """
                SELECT COALESCE(CAST(SUM(z.files) AS BIGINT), 0), COALESCE(CAST(SUM(z.bytes) AS BIGINT), 0)
                FROM (\(parts)) part CROSS JOIN stored_size z WHERE z.name = part.name AND z.project = $1
                """
            ]
        }
        return try queries.map { (sql) throws(StoreError) in try one(sql, project).decode(Int.self, Int64.self) }
            .reduce((0, 0)) { ($0.files + $1.0, $0.bytes + $1.1) }
    }

    fileprivate func unmeasuredParts(of share: StorageShare, in project: ProjectID) throws(StoreError)
        -> [UnmeasuredPart]
    {
        guard let parts = share.parts else { return [] }
        var scan: String?
        if case .scanned(_, let size) = share.size { scan = size(dialect) }
        return try all(
            """
            SELECT part.name, part.stamp, \(scan == nil ? "0" : "part.id") FROM (\(parts)) part WHERE NOT EXISTS (
                SELECT 1 FROM stored_size z WHERE z.name = part.name AND z.project = $1 AND z.stamp = part.stamp)
            """, project
        ).decodeAll { (row: inout Row) throws(StoreError) -> UnmeasuredPart in
            var part = try UnmeasuredPart(name: row.next(), project: project, stamp: row.next())
            let id: Int64 = try row.next()
            part.scan = scan.map { ($0, id) }
            return part
        }
    }
}
