internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The tasks of a captioned recording, and what people have made of their drafts.
package struct CaptionCorrections: Sendable {
    package let tasks: [UploadedTask]
    /// The transcripts of the settled tasks. That of a private task is empty.
    package let transcripts: [TaskID: String]
}

extension ReviewStore {
    /// Returns the corrections of a file's captions, or nil if the file has not become tasks.
    ///
    /// The viewer counts as having seen each label, unless the label rests on their own answer alone. So one person can
    /// look at the captions and go on changing their answers.
    package func corrections(ofCaptions id: JobID, in project: ProjectID, for viewer: Viewer) async throws(StoreError)
        -> CaptionCorrections?
    {
        try await read(for: viewer) { (db) throws(StoreError) in
            let source: SourceID? = try db.fetchFirst(
                "SELECT f.source FROM \(CaptionJob.tables) WHERE j.id = $1 AND j.project = $2 AND f.source IS NOT NULL",
                id, project)
            guard let source else { return nil }
            let form = try db.project(project).form
            let current = "c.source = $1 AND c.replaced_at IS NULL AND t.chunk = c.id"
            let privateTasks: [TaskID] = try db.fetchAll(
                "SELECT t.id FROM chunk c CROSS JOIN task t WHERE \(current) AND \(Privacy.isPrivate)", source)
            var transcripts = Dictionary(uniqueKeysWithValues: privateTasks.map { ($0, "") })
            let labels = try db.all(
                """
                SELECT t.id,
                    CASE WHEN t.gold = 1 THEN (SELECT g.answer FROM gold g WHERE g.task = t.id ORDER BY g.id DESC LIMIT 1)
                         ELSE (SELECT d.label FROM consensus d WHERE d.task = t.id) END,
                    CASE WHEN t.gold = 0 AND NOT EXISTS (SELECT 1 FROM adjudication o WHERE o.task = t.id)
                         AND EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.annotator = $2)
                         AND NOT EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.annotator <> $2)
                         THEN 1 ELSE 0 END
                FROM chunk c CROSS JOIN task t WHERE \(current) AND t.state = 'settled'
                """, source, viewer.id)
            for row in labels {
                let (task, label, isOwn) = try row.decode(TaskID.self, String?.self, Bool.self)
                guard transcripts[task] == nil, let transcript = label.flatMap(form.transcript) else { continue }
                transcripts[task] = transcript
                if !isOwn { try db.show([task]) }
            }
            return CaptionCorrections(tasks: try db.uploadedTasks(of: source), transcripts: transcripts)
        }
    }
}

extension Form {
    /// Returns the transcript in a stored label, which may also answer questions that were added later.
    fileprivate func transcript(in label: String) -> String? {
        guard encoding != .bare else { return label }
        return questions.first { $0.kind == .transcription }.flatMap { FormAnswer(label)[$0, 0] }
    }
}
