internal import QuorumCore
internal import ServiceRecords

extension JobEnding {
    /// Deletes captions, cancels the jobs that have not ended, and has the database's unused space overwritten.
    ///
    /// - Returns: A revocation for each file that still existed.
    func removeCaptions(_ jobs: [JobID], as reason: DeclaredFile.Removal, by actor: UserID?, at: Timestamp)
        throws(StoreError) -> [Revocation]
    {
        var revocations: [Revocation] = []
        for id in jobs {
            try cancelCaptionJobs(where: "id = $1", id, at: at)
            try releaseRecording(of: id)
            guard try run("DELETE FROM caption_file WHERE job = $1", id) == 1 else { continue }
            // The reason for a failure may quote the file.
            try run("UPDATE job SET failure = $2 WHERE id = $1 AND state = 'failed'", id, AuditEvent.erasedDetail)
            revocations += try noteDeletion(of: .captions, storedBy: [job(id)], as: reason, by: actor, at: at)
        }
        if !revocations.isEmpty { try scheduleScrub() }
        return revocations
    }

    /// - Parameter condition: SQL for `job`, which gets `argument` as `$1`.
    func cancelCaptionJobs(where condition: String, _ argument: any SQLConvertible, at: Timestamp) throws(StoreError) {
        let jobs: [JobID] = try fetchAll(
            """
            SELECT id FROM job WHERE kind = 'caption' AND state IN ('queued', 'running') AND \(condition)
            ORDER BY id \(dialect.forUpdate)
            """, argument)
        for job in jobs { try endJob(job, as: .cancelled, because: "It was cancelled.", at: at) }
    }

    /// Releases the file of a job that has ended, unless the job is done and its uploader chose to keep the file.
    func releaseUpload(of job: JobID, endingAs state: JobState) throws(StoreError) {
        try releaseRecordings(where: "job = $1" + (state == .done ? " AND keeps_recording = 0" : ""), job)
    }

    /// Schedules the deletion of the file that a caption job was given. The file stays if a source needs it.
    func releaseRecording(of job: JobID) throws(StoreError) { try releaseRecordings(where: "job = $1", job) }

    /// - Parameter condition: SQL for `caption_file`, which gets `argument` as `$1`.
    func releaseRecordings(where condition: String, _ argument: any SQLConvertible) throws(StoreError) {
        let stored = "sha256 IS NOT NULL AND \(condition)"
        for row in try all("SELECT DISTINCT sha256 FROM caption_file WHERE \(stored)", argument) {
            try scheduleDeletion(of: .blob(row.decode()))
        }
        try run("UPDATE caption_file SET sha256 = NULL, keeps_recording = 0 WHERE \(stored)", argument)
    }
}

extension ErasureStore.Transaction {
    /// The jobs whose captions may be of the subject.
    ///
    /// Captions stay only if their file differs from each of the subject's files in content and in name. A video and
    /// its sound track differ in content, so the extension is no part of the name. For a speaker, the upload must also
    /// have named somebody else.
    func captions(erasedWith subject: ErasureSubject, in project: ProjectID) throws(StoreError) -> [JobID] {
        let files = try all(
            """
            SELECT f.job, f.filename, f.content_sha256, f.group_name FROM \(CaptionJob.tables)
            WHERE j.project = $1 AND j.kind = 'caption' ORDER BY f.job
            """, project
        ).map { (row) throws(StoreError) in try row.decode(JobID.self, String.self, String?.self, String?.self) }
        guard !files.isEmpty else { return [] }
        let sources = try all(
            """
            SELECT s.sha256, s.filename FROM source s WHERE s.project = $1 AND (\(subject.sourceCondition)
                OR EXISTS (SELECT 1 FROM chunk c WHERE c.source = s.id AND \(subject.chunkCondition)))
            """, project, subject.value
        ).decodeAll(String.self, String.self)
        let hashes = Set(sources.map(\.0))
        let names = Set(sources.map(\.1.stem))
        var speaker: PersonName?
        if case .speaker(let name) = subject { speaker = PersonName(name) }
        // A mistyped name erases nothing.
        let isKnown = speaker.map { speaker in files.contains { $0.3 == speaker.text } } ?? false
        if !isKnown, sources.isEmpty, try fileCount(of: subject, in: project) == 0 { return [] }
        return files.filter { _, filename, sha256, group in
            guard let sha256, !hashes.contains(sha256), !names.contains(filename.stem) else { return true }
            return speaker.map { group == nil || group == $0.text || $0.occurs(in: filename) } ?? false
        }.map(\.0)
    }
}

extension String {
    /// A file's name in lowercase, without its folder and extension.
    fileprivate var stem: String {
        let name = split(separator: "/").last ?? ""
        return name[..<(name.lastIndex(of: ".") ?? name.endIndex)].lowercased()
    }
}
