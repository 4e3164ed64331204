internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

/// Turns what models and people say about one recording into drafts, answers and gold for its tasks.
///
/// The recording is cut again if the user asks for that, or if words would otherwise be lost and no work is. Half a
/// transcript would look like a whole one, so a task with speech that nothing covers gets no answer.
struct RecordingMatcher {
    /// One model's or person's transcript, or another answer as the text of one utterance.
    struct Contribution {
        let role: RecordingAnswer.Role
        /// Sorted by their start.
        var utterances: [Utterance]
        /// Whether it has no times of its own.
        var isWhole = false
        /// Whether rows may be missing from it. A recogniser's file is complete, however little it heard.
        var mayBePartial: Bool
        /// Set for a form with segments.
        var timeline: (row: Int, value: RecordingTimeline)?

        var isDraft: Bool {
            if case .draft = role { true } else { false }
        }
        /// The stretches that must stay open. People complete a draft anyway.
        var exclusions: [Range<Double>] { isDraft ? [] : timeline?.value.exclusions ?? [] }
        var part: Omissions.Part { isDraft ? .prediction : .answer }
    }

    let context: ImportContext
    let store: LabelStore
    let file: UploadedFile
    /// Later times are clearly after the end of the recording.
    let latestTime: Double
    var work: RecordingWork
    var tasks: RecordingTasks
    var account = ImportAccount()
    var tally = RecordingTally()

    var project: Project { context.project }

    init(_ file: UploadedFile, _ store: LabelStore, _ context: ImportContext) async throws {
        self.file = file
        self.store = store
        self.context = context
        work = try await store.sources.work(on: file.source)
        tasks = RecordingTasks(try await store.sources.tasks(of: file))
        latestTime = max(work.source.duration ?? .infinity, tasks.time.upperBound) + RecordingTasks.maxOvershoot
    }

    mutating func items(for answers: [RecordingAnswer]) async throws -> [ImportedItem] {
        let contributions = answers.compactMap { contribution($0) }
        let cut = context.settings.transcripts.cut ?? answers.lazy.compactMap(\.cut).first
        if let cut, !project.asksForSegments,
            let timed = contributions.first(where: { !$0.isWhole && !$0.utterances.isEmpty })
        {
            guard try await apply(cut, of: timed.utterances) else { return [] }
        }
        let hasText = project.form.plainKind.answerShape == .text
        let items =
            project.asksForSegments
            ? try await segmentItems(for: contributions)
            : try await items(for: contributions.filter { hasText || $0.isWhole }, mayAdjustCuts: cut == nil)
        if case .add = context.pass { try await store.sources.record(voices: voices(in: contributions)) }
        if case .add = context.pass, let language = answers.lazy.compactMap(\.language).first,
            work.source.details.language == nil, !items.isEmpty,
            try await store.sources.fillIn(language: language, of: file.source)
        {
            tally.languages[language, default: 0] += 1
        }
        return items
    }

    mutating func items(for contributions: [Contribution], mayAdjustCuts: Bool = true) async throws -> [ImportedItem] {
        let contributions = contributions.filter { $0.utterances.contains { !$0.text.isEmpty } }
        guard !tasks.chunks.isEmpty else {
            for contribution in contributions {
                leaveOut(contribution, contribution.utterances[0].row, "its file has no tasks; wait until it is cut")
            }
            return []
        }
        if mayAdjustCuts { try await adjustCuts(for: contributions) }
        var items: [Int: ImportedItem] = [:]
        var speakers: [TaskID: String] = [:]
        for contribution in contributions {
            let (shares, strayRows) = deal(contribution)
            for row in strayRows { leaveOut(contribution, row, "its recording has no task at that time") }
            let incomplete = try await untranscribed(in: shares, of: contribution)
            for (index, share) in shares.enumerated() {
                let task = tasks.chunks[index].task
                if case .draft(let model) = contribution.role, !contribution.mayBePartial, share.parts.isEmpty,
                    work.drafts[task]?[model] != nil
                {
                    tally.staleDrafts += 1
                }
                guard let row = share.parts.first?.row ?? share.undividedRow else { continue }
                if let (row, reason) = problem(of: share, at: row, contribution, isComplete: incomplete[index] == nil) {
                    leaveOut(contribution, row, reason)
                    // People complete a transcript's draft, so it keeps the segments that do fit.
                    guard !contribution.mayBePartial, contribution.isDraft, !share.parts.isEmpty else { continue }
                }
                var item = items[index] ?? ImportedItem(row: row, reference: .task(task), content: nil)
                var given = share.parts.joined
                if !contribution.isWhole { given.text = project.form.answer(ofMain: .string(given.text)) ?? given.text }
                guard add(given, at: row, of: contribution, to: &item, tasks.chunks[index]) else {
                    continue
                }
                if !contribution.isWhole { item.timings.append(share.parts.flatMap(\.timing)) }
                items[index] = item
                if share.estimatedRow != nil { tally.estimated += 1 }
                if share.parts.contains(where: { $0.time.upperBound > latestTime }) { tally.overshot += 1 }
                let voices = Set(share.parts.map(\.speaker))
                if voices.count > 1 { tally.mixedSpeakers += 1 }
                if voices.count == 1, tasks.chunks[index].speaker == nil { speakers[task] = share.parts[0].speaker }
            }
        }
        if case .add = context.pass { try await store.sources.fillIn(speakers: speakers) }
        return items.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Who speaks in each task. A task that was cut for one speaker stays theirs if others talk over them.
    private func voices(in contributions: [Contribution]) -> [TaskID: Set<String>] {
        var voices: [TaskID: Set<String>] = [:]
        for contribution in contributions where contribution.utterances.contains(where: { $0.speaker != nil }) {
            guard !tasks.chunks.isEmpty else { break }
            for (chunk, share) in zip(tasks.chunks, deal(contribution).shares) {
                let isDealt = !project.asksForSegments && share.undividedRow == nil
                let heard =
                    isDealt
                    ? share.parts
                    : contribution.utterances.filter {
                        $0.time.overlaps(chunk.time)
                            && (chunk.channel == nil || [nil, chunk.channel].contains($0.channel))
                    }
                voices[chunk.task, default: []].formUnion(heard.compactMap(\.speaker).filter { $0 != chunk.speaker })
            }
        }
        return voices
    }

    private mutating func contribution(_ answer: RecordingAnswer) -> Contribution? {
        var contribution = Contribution(role: answer.role, utterances: [], mayBePartial: false)
        contribution.mayBePartial = !contribution.isDraft
        if let fields = answer.fields, case let form = project.form,
            tasks.chunks.contains(where: { form.identity(text: nil, metadata: $0.audio?.metadata) != fields })
        {
            leaveOut(contribution, answer.row, CorpusPlan.otherFieldsReason)
            return nil
        }
        switch answer.content {
        case .timeline(let timeline):
            contribution.timeline = (answer.row, timeline)
            contribution.mayBePartial = false
            contribution.utterances = timeline.utterances.sorted { $0.time.lowerBound < $1.time.lowerBound }
        case .whole(let text, let score):
            contribution.isWhole = true
            contribution.utterances = [Utterance(row: answer.row, time: tasks.time, text: text, score: score)]
        case .segments(let segments):
            for (index, segment) in segments.enumerated() {
                let row = answer.row + (answer.hasRowPerSegment ? index : 0)
                guard let utterance = Utterance(segment, row: row) else {
                    leaveOut(contribution, row, "a segment has no valid times")
                    continue
                }
                contribution.utterances.append(utterance)
            }
            contribution.utterances.sort { $0.time.lowerBound < $1.time.lowerBound }
        }
        localiseSpeakers(of: &contribution.utterances)
        return contribution
    }

    private func localiseSpeakers(of utterances: inout [Utterance]) {
        let stored = (tasks.chunks.map(\.speaker) + [work.source.details.group]).compactMap(\.self)
        let speakers = LocalSpeakers(
            sha256: file.sha256, filename: file.name, stored: Set(stored),
            declared: Set(utterances.filter(\.isSpeakerLocal).compactMap(\.speaker)))
        for index in utterances.indices { utterances[index].speaker = utterances[index].speaker.map(speakers.name) }
    }

    func deal(_ contribution: Contribution) -> (shares: [RecordingTasks.Share], strayRows: [Int]) {
        tasks.deal(contribution.utterances, mayEstimate: contribution.isDraft && !contribution.isWhole)
    }

    private func problem(
        of share: RecordingTasks.Share, at row: Int, _ contribution: Contribution, isComplete: Bool
    ) -> (row: Int, reason: Message)? {
        if let row = share.undividedRow {
            if contribution.isWhole {
                return (row, "it has no timestamps, but the recording was cut into several tasks")
            }
            if work.answers.isEmpty, !(contribution.isDraft && contribution.mayBePartial) {
                return (
                    row,
                    "a segment without word times spans several tasks; give \(option: .cut, "segments") to make it one"
                )
            }
            return contribution.isDraft
                ? (row, "it spans several tasks and has no word times; predict with \(option: .project)")
                : (row, "a segment without word times spans two tasks, and the recording cannot be cut again")
        }
        if let row = share.estimatedRow, !contribution.isDraft {
            return (row, "two channels have a task at that time, and it names neither channel nor speaker")
        }
        if !contribution.isDraft, let late = share.parts.first(where: { $0.hasWords(after: latestTime) }) {
            return (late.row, RecordingTasks.overshootReason)
        }
        guard !isComplete else { return nil }
        return contribution.isDraft
            ? (row, "the rows cover only a part of the task's audio")
            : (row, "the task has speech or other sound that no segment covers; import the transcript as suggestions")
    }

    /// - Returns: Whether anything was added.
    mutating func add(
        _ given: (text: String, words: [WordConfidence], score: Double?), at row: Int, of contribution: Contribution,
        to item: inout ImportedItem, _ chunk: RecordingTasks.Chunk
    ) -> Bool {
        let (text, words, score) = given
        let task = chunk.task
        var about = AnswerContext(
            metadata: chunk.audio?.metadata, duration: chunk.milliseconds, purpose: contribution.role.purpose)
        let answer: String
        do {
            answer = try project.question.canonical(text, in: about)
        } catch {
            guard project.form.plainKind != .form else {
                about.purpose = .gold
                let isPartial = (try? project.question.canonical(text, in: about)) != nil
                let partial: Message = "\(error.reason.withoutFix); import the file as suggestions or gold"
                leaveOut(contribution, row, isPartial ? partial : error.reason.withoutPeriod)
                return false
            }
            let isLong = text.unicodeScalars.count > AnswerSchema.maxTranscriptLength
            let long: Message = "the task's transcript has more than \(AnswerSchema.maxTranscriptLength) characters"
            leaveOut(contribution, row, isLong ? long : error.reason.withoutPeriod)
            return false
        }
        guard !project.key(of: answer).isEmpty else {
            leaveOut(contribution, row, "empty")
            return false
        }
        switch contribution.role {
        case .draft(let model):
            let earlier = work.drafts[task] ?? [:]
            if let own = earlier[model], own != answer { tally.replacedDrafts[model, default: 0] += 1 }
            if earlier[model] != answer { tally.otherModels.formUnion(earlier.keys.filter { $0 != model }) }
            let uncertainty = score.map {
                PredictionUncertainty(score: $0, among: project.question.valueType.choiceCount)
            }
            item.predictions.append(
                NewPrediction(model: model, label: text, score: score, uncertainty: uncertainty, words: words))
        case .answer(let annotator, let at):
            guard work.answers[task]?[annotator.lowercased()] ?? answer == answer else {
                leaveOut(
                    contribution, row,
                    "this annotator has given another answer, which stays; import the correction as gold, or under "
                        + "another name")
                return false
            }
            item.annotations.append(ImportedAnnotation(annotator: annotator, answer: answer, at: at))
        case .gold:
            if work.gold[task] ?? answer != answer { tally.replacedGold += 1 }
            item.gold = answer
        }
        return true
    }

    mutating func leaveOut(_ contribution: Contribution, _ row: Int, _ reason: Message) {
        account.leftOut.add(contribution.part, row: row, reason)
    }
}
