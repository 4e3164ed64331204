internal import MediaStorage
internal import QuorumCore

/// A test fails for a file in the data folder or the bucket that matches none of these. The first match describes it.
extension DeclaredFile {
    static let all =
        [uploads, unfinishedUploads, captionUploads] + chunkManifests + [chunks, models, reports, exports, captions]
        + tables + service

    // MARK: What people bring

    private static let uploads = DeclaredFile(
        MediaKey.blobs + "*", "Uploads, and the pictures and recordings in fields.", in: .storage, holds: .item,
        erasure: .withData("deleted unless another project has the file"), backup: .copied,
        ledger: blobs(
            """
            SELECT sha256 FROM source
            WHERE state <> 'failed' AND origin = 'upload' AND media_erased_at IS NULL AND blob_erased_at IS NULL
            UNION SELECT sha256 FROM chunk_file
            """),
        share: StorageShare(
            name: "uploads",
            size: .recorded([
                """
                SELECT \(StorageShare.countAndSum("bytes")) FROM source
                WHERE project = $1 AND origin = 'upload' AND state <> 'failed' AND media_erased_at IS NULL
                """,
                // A file that several tasks show counts once.
                """
                SELECT \(StorageShare.countAndSum("u.bytes")) FROM (
                    SELECT DISTINCT f.sha256, f.bytes FROM project p CROSS JOIN source s
                    JOIN chunk c ON c.source = s.id JOIN chunk_file f ON f.chunk = c.id
                    WHERE p.id = $1 AND p.form IS NOT NULL AND s.project = p.id) u
                """,
            ]), quota: .stored),
        deletion: Deletion(revocation: .source, event: "data.erased"),
        preview: Preview(name: "sources") { (db, subject, project) throws(StoreError) in
            try db.fileCount(of: subject, in: project)
        })

    private static let unfinishedUploads = DeclaredFile(
        "uploads/*", "Uploads that have not finished.", in: .dataFolder, holds: .item,
        erasure: .withAnything("deleted"), backup: .omitted,
        share: StorageShare(
            name: "unfinished_uploads",
            size: .recorded([
                "SELECT \(StorageShare.countAndSum("length")) FROM upload WHERE project = $1 AND source IS NULL"
            ]), quota: .reserved))

    private static let captionUploads = DeclaredFile(
        MediaKey.blobs + "??/*", "Files that wait for their captions, or are kept with them.", in: .storage,
        holds: .item,
        erasure: .withAnything("deleted with its captions"), backup: .copied,
        ledger: blobs("SELECT DISTINCT sha256 FROM caption_file WHERE sha256 IS NOT NULL"),
        share: StorageShare(
            name: "caption_uploads",
            size: .recorded([
                """
                SELECT \(StorageShare.countAndSum("f.bytes")) FROM \(CaptionJob.tables)
                WHERE j.project = $1 AND j.kind = 'caption' AND f.sha256 IS NOT NULL
                """
            ]), quota: .stored),
        deletion: captions.deletion, preview: captions.preview)

    /// - Parameter hashes: A query for the SHA-256 of the uploads that are in use.
    private static func blobs(_ hashes: String) -> Ledger {
        Ledger { parts in
            parts.count == 3 && parts[2].isDigest && parts[1] == parts[2].prefix(2)
        } inUse: { (db) throws(StoreError) in
            try db.all(hashes).decodeAll(String.self).map(MediaKey.blob)
        } recorded: { (db) throws(StoreError) in
            try db.all(hashes).decodeAll(String.self).map { RecordedFile(key: MediaKey.blob($0), sha256: $0) }
        }
    }

    // MARK: What jobs make

    private static let chunkManifests = [("source.json", StoredContent.fileDetail), ("chunks.jsonl", .anything)].map {
        DeclaredFile(
            "\(MediaKey.media)*/\($0)", "How an upload was cut.", in: .storage, holds: $1,
            erasure: .withAnything("deleted with its source, or if that is renamed"), backup: .copied)
    }

    private static let chunks = DeclaredFile(
        MediaKey.media + "*", "The chunks of recordings, and their waveforms.", in: .storage, holds: .item,
        erasure: .withData("deleted"), backup: .copied,
        // media/SOURCE/JOB-ATTEMPT/FILE
        ledger: Ledger { parts in
            guard parts.count == 4, parts[1].isNumeral else { return false }
            let attempt = parts[2].split(separator: "-", omittingEmptySubsequences: false)
            return attempt.count == 2 && attempt.allSatisfy(\.isNumeral)
        } inUse: { (db) throws(StoreError) in
            try db.chunkFolders()
        } recorded: { (db) throws(StoreError) in
            try db.recordedChunks()
        },
        share: StorageShare(
            name: "chunks",
            size: .listed(
                """
                SELECT '\(MediaKey.media)' || s.id || '/' AS name,
                    COALESCE((SELECT MAX(j.id) FROM job j WHERE j.source = s.id), 0) || '-'
                    || COALESCE((SELECT MAX(c.ordinal) FROM chunk c WHERE c.source = s.id), 0) AS stamp
                FROM source s WHERE s.project = $1 AND s.state = 'ready' AND s.media_erased_at IS NULL
                """)),
        deletion: Deletion(revocation: .chunks, event: "data.erased"),
        preview: Preview(name: "chunks") { (db, subject, project) throws(StoreError) in
            try db.countWithChunks(of: subject, in: project)
        })

    static let models = DeclaredFile(
        MediaKey.models + "*", "Trained speech models.", in: .storage, holds: .item,
        erasure: .withData("deleted if the model learned from the erased data"), backup: .copied,
        // models/JOB/ATTEMPT/FILE
        ledger: Ledger { parts in
            parts.count == 4 && parts[1].isNumeral && parts[2].isNumeral
        } inUse: { (db) throws(StoreError) in
            try db.modelFolders()
        } recorded: { (db) throws(StoreError) in
            try db.recordedModelFiles()
        },
        share: StorageShare(
            name: "models",
            size: .listed(
                """
                SELECT '\(MediaKey.models)' || j.id || '/' AS name, CAST(j.created_at AS TEXT) AS stamp
                FROM training n JOIN job j ON j.id = n.job WHERE j.project = $1 AND \(Training.hasModel)
                """)),
        deletion: Deletion(revocation: .trainedModel, event: "training.deleted"),
        preview: Preview(name: "models") { (db, subject, project) throws(StoreError) in
            try db.countModels(trainedOn: subject, in: project)
        })

    private static let reports = DeclaredFile(
        MediaKey.reports + "*", "The reports on versions.", in: .storage, holds: .versionDetail,
        erasure: .withAnything("deleted if the version changes"), backup: .regenerated,
        // reports/DIGEST/FILE
        ledger: Ledger(
            hasForm: { $0.count == 3 && $0[1].isDigest },
            inUse: { (db) throws(StoreError) in
                try db.fetchAll("SELECT '\(MediaKey.reports)' || digest || '/' FROM version WHERE unfinished = 0")
            }),
        share: StorageShare(
            name: "reports",
            size: .listed(
                """
                SELECT '\(MediaKey.reports)' || v.digest || '/' AS name, CAST(MAX(j.id) AS TEXT) AS stamp
                FROM version v JOIN job j ON j.version = v.id
                WHERE v.project = $1 AND j.kind = 'measure' AND j.state = 'done' GROUP BY v.digest
                """)))

    static let exports = DeclaredFile(
        MediaKey.exports + "*", "The exports of versions.", in: .storage, holds: .versionDetail,
        erasure: .withAnything("deleted if the version changes"), backup: .regenerated,
        // exports/DIGEST/NAME/PATH, unless the path looks like that of another deployment's file
        ledger: Ledger(
            hasForm: { parts in
                let folders = MediaKey.dataPrefixes + [MediaKey.revocations]
                return parts.count >= 4 && parts[1].isDigest
                    && !parts.dropFirst(3).dropLast().contains { folders.contains("\($0)/") }
            },
            inUse: { (db) throws(StoreError) in
                try db.fetchAll(
                    """
                    SELECT DISTINCT \(StoredExport.folder) FROM version v JOIN job j ON j.version = v.id
                    WHERE j.kind = 'export' AND j.state IN ('queued', 'running') OR \(StoredExport.isStored)
                    """)
            }),
        share: StorageShare(
            name: "exports",
            size: .listed(
                """
                SELECT \(StoredExport.folder) AS name, CAST(MAX(j.id) AS TEXT) AS stamp
                FROM version v JOIN job j ON j.version = v.id WHERE v.project = $1 AND \(StoredExport.isStored) GROUP BY 1
                """)),
        deletion: Deletion(revocation: .export, event: "export.deleted"))

    // MARK: What the database holds

    static let captions = DeclaredFile(
        "caption_file", "Finished captions, with their timed words and warnings.", in: .table, holds: .item,
        erasure: .withAnything("deleted with their uploader, or unless their file is known to be another"),
        backup: .copied,
        share: StorageShare(
            name: "captions",
            size: .scanned(
                parts: """
                    SELECT 'captions' AS name, COUNT(*) || '-' || MAX(j.finished_at) AS stamp, j.project AS id
                    FROM \(CaptionJob.tables) WHERE j.project = $1 AND j.kind = 'caption' AND j.state = 'done'
                    GROUP BY j.project
                    """
            ) {
                let bytes = "\($0.byteLength("f.cues")) + COALESCE(\($0.byteLength("f.transcript")), 0)"
                return """
                    SELECT \(StorageShare.countAndSum(bytes)) FROM \(CaptionJob.tables)
                    WHERE j.project = $1 AND j.kind = 'caption' AND j.state = 'done'
                    """
            }),
        deletion: Deletion(revocation: .captions, event: "captions.deleted"),
        preview: Preview(name: "captions") { (db, subject, project) throws(StoreError) in
            try db.captions(erasedWith: subject, in: project).count
        })

    /// The bytes that a row takes besides its texts, with its indexes and dependent rows, as measured in SQLite.
    private enum RowBytes {
        static let task = 200
        static let answer = 300
        static let example = 120
        static let vote = 50
    }

    private static let tables = [
        table(
            "task", "Tasks and their texts.", share: "tasks",
            .scanned(
                parts: """
                    SELECT 'tasks' AS name, n.project AS id, n.last_number || '-'
                        || (SELECT COALESCE(SUM(e.chunks), 0) FROM erasure e WHERE e.project = $1) AS stamp
                    FROM task_counter n WHERE n.project = $1
                    """
            ) {
                let texts = $0.byteLength("c.text", "c.option_a", "c.option_b", "c.metadata")
                return """
                    SELECT \(StorageShare.countAndSum("\(RowBytes.task) + \(texts)"))
                    FROM source s JOIN chunk c ON c.source = s.id WHERE s.project = $1
                    """
            }),
        table(
            "annotation", "Answers and labels.", share: "answers",
            .recorded([
                """
                SELECT COALESCE(CAST(SUM(answers) AS BIGINT), 0), COALESCE(CAST(SUM(answers) AS BIGINT), 0) * \(RowBytes.answer)
                FROM answer_tally WHERE project = $1
                """
            ])),
        table(
            "version", "Frozen versions.", share: "versions",
            .scanned(
                parts: """
                    SELECT 'version ' || v.id AS name, v.id AS id, v.created_at || '-'
                        || (SELECT COALESCE(SUM(o.examples), 0) FROM version_erasure o WHERE o.version = v.id) AS stamp
                    FROM version v WHERE v.project = $1 AND v.unfinished = 0
                    """
            ) {
                // A group's name is also in an index, and in `version_group` with its index.
                let texts = "\($0.byteLength("label", "answer_key")) + 4 * \($0.byteLength("group_name"))"
                return """
                    SELECT 1, (SELECT COALESCE(CAST(SUM(\(RowBytes.example) + \(texts)) AS BIGINT), 0)
                               FROM version_example WHERE version = $1)
                        + (SELECT COUNT(*) * \(RowBytes.vote) FROM version_vote WHERE version = $1)
                    """
            }),
    ]

    private static func table(_ name: String, _ description: String, share: String, _ size: StorageShare.Size) -> Self {
        DeclaredFile(
            name, description, in: .table, holds: .item, erasure: .withData("deleted with their tasks"),
            backup: .copied, share: StorageShare(name: share, size: size, isEstimated: true))
    }

    // MARK: The service's own files

    private static let service = [
        DeclaredFile(
            "quorum.sqlite", "The database, unless you use PostgreSQL.", in: .dataFolder, holds: .anything,
            erasure: .withAnything("unused space overwritten"), backup: .copied),
        DeclaredFile(
            "quorum.sqlite-wal", "The latest changes to that database.", in: .dataFolder, holds: .anything,
            erasure: .withAnything("emptied"), backup: .copied),
        DeclaredFile("quorum.sqlite-shm", "The index of those changes.", in: .dataFolder, backup: .omitted),
        DeclaredFile(
            "quorum.sqlite-outdated", "A sign that the service has moved to PostgreSQL.", in: .dataFolder,
            backup: .omitted),
        DeclaredFile(MediaKey.revocations + "*", "The revocation log.", in: .storage, backup: .separate),
        DeclaredFile("secret-key", "The secret that encrypts the keys of models.", in: .dataFolder, backup: .separate),
        DeclaredFile(MediaKey.owner, "The mark of the service that owns the files.", in: .storage, backup: .omitted),
        DeclaredFile(
            "checks/*", "Datasets that are checked in the browser.", in: .dataFolder, holds: .item,
            erasure: .withAnything("deleted with its uploader, or when its project loses data"), backup: .omitted),
        DeclaredFile(
            "tmp/staged-*", "Tables that wait to be imported.", in: .dataFolder, holds: .item,
            erasure: .withAnything("deleted"), backup: .omitted),
        DeclaredFile(
            "tmp/*", "Work in progress.", in: .dataFolder, holds: .anything,
            erasure: .withAnything("deleted when its work ends"), backup: .omitted),
        DeclaredFile("lock", "The lock between servers.", in: .dataFolder, backup: .omitted),
        DeclaredFile("presence", "The lock of all servers and workers.", in: .dataFolder, backup: .omitted),
        DeclaredFile("locks/*", "The locks on stored files.", in: .dataFolder, backup: .omitted),
        DeclaredFile("setup-token", "The token for creating the first admin.", in: .dataFolder, backup: .omitted),
    ]
}

extension Substring {
    fileprivate var isNumeral: Bool { !isEmpty && utf8.allSatisfy("0123456789".utf8.contains) }
    fileprivate var isDigest: Bool { utf8.count == 64 && utf8.allSatisfy("0123456789abcdef".utf8.contains) }
}
