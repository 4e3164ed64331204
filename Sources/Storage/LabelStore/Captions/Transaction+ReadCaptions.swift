internal import QuorumCore
internal import ServiceRecords

extension ProjectReading {
    func captionFile(_ id: JobID, in project: ProjectID) throws(StoreError) -> CaptionJob {
        try fetchOne(
            "SELECT \(CaptionJob.columns) FROM \(CaptionJob.tables) WHERE j.id = $1 AND j.project = $2", id, project,
            or: StoreError(.notFound, "There is no job \(id)."))
    }

    /// - Throws: `.notFound` unless the job is done.
    func captionTranscript(of id: JobID, in project: ProjectID) throws(StoreError) -> CaptionTranscript {
        let file = try captionFile(id, in: project)
        let rows = try all("SELECT transcript, cues FROM caption_file WHERE job = $1 AND cues IS NOT NULL", id)
        guard let (stored, cues) = try rows.first?.decode(String?.self, String.self),
            var transcript = stored.map(CaptionTranscript.init(stored:))
                ?? CaptionTranscript(storedCues: cues, language: file.details.language)
        else { throw StoreError(.notFound, "No captions are ready yet.") }
        transcript.places = file.places
        return transcript
    }
}
