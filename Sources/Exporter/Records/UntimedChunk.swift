package import LabelStore
package import QuorumCore
package import ServiceRecords

/// A chunk with transcripts that lack word times.
package struct UntimedChunk: Sendable {
    package let task: TaskID
    package let audio: AudioSpan
    package let language: String?
    /// Without tags, which are not spoken.
    package let transcripts: [TimedText]

    /// Those of a version, for the question that an export has.
    package static func all(
        in version: DatasetVersion, format: ExportFormat, question: String?, from store: LabelStore
    ) async throws -> [UntimedChunk] {
        let project = try await store.versions.project(of: version.id)
        let tags = TranscriptTags(declared: try await store.projects.transcriptionAids(of: project.id).allTags)
        // Asking for the segments keeps their transcripts together with their chunk.
        let asked = try format.question(named: question, of: project).map { project.form.segments(of: $0) ?? $0 }
        let pages = ExamplePages(
            of: version, in: store, withTimings: true,
            view: FormView(project, subject: ExportSubject(question: asked)))
        var chunks: [UntimedChunk] = []
        try await pages.read { (examples) throws(ExportError) in
            for example in examples where example.task.skipReason == nil {
                let transcripts = example.transcripts.filter { !$0.hasWordTimes }.compactMap { own -> TimedText? in
                    let text = PlainText.singleLine(tags.remove(from: own.answer).text)
                    return text.isEmpty
                        ? nil : TimedText(text, start: own.bounds.start, end: own.bounds.end, kind: .cue)
                }
                guard let audio = example.audio, !transcripts.isEmpty else { continue }
                chunks.append(
                    UntimedChunk(
                        task: example.label.task, audio: audio, language: example.language, transcripts: transcripts))
            }
        }
        return chunks
    }
}
