internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension ExportRun {
    /// The first pass, which selects the examples and assigns them to shards without reading any recording.
    ///
    /// - Parameter extras: The optional columns, which count towards the size of a shard.
    /// - Throws: `ExportError` if no example is selected, a recording is missing, or the format does not suit.
    func surveyAndPlan(extras: [ExportColumn]) async throws(ExportError) -> (ExportSurvey, ShardPlan) {
        let implementation = format.implementation
        let readsRecordings = format.info.needsRecordings || options.features != nil
        var survey = ExportSurvey(examples: version.exampleCount)
        survey.hasFieldFiles = format.info.forms.holds(.image)
        var planner = ShardPlanner(
            examples: version.exampleCount, sharding: format.info.sharding, shardSize: options.shardSize,
            overhead: implementation.overhead)
        var selector = try await RowSelector(options.filter, subject: view.subject, version: version, store: store)
        var mediaKinds: Set<MediaKind> = []
        var speakers = SpeakerSurvey(format)
        var taskCount = 0
        try await pages().read(withLineage: !extras.isEmpty) { (page) throws(ExportError) in
            taskCount += page.examples.count { ($0.part?.number ?? 0) == 0 }
            for case let reason? in page.examples.map(skipReason) { survey.skipped[reason, default: 0] += 1 }
            let selected = try await selector.select(from: page.examples.filter { skipReason(of: $0) == nil })
            if selected.contains(where: { $0.audio != nil }) { mediaKinds.insert(.audio) }
            if selected.contains(where: { $0.audio == nil }) { mediaKinds.insert(.text) }
            // The pass goes on, so that the error can list the formats that suit all of the version's media.
            guard format.info.suits(project.kind, media: mediaKinds, isOfForm: view.extracted != nil) else { return }
            // The rejected task of a pair is part of the chosen one's row.
            for example in selected where example.rejected != nil || pairs?.contains(example.ordinal) != true {
                for tag in example.tagRemoval?.tags ?? [] { survey.removedTags[tag.lowercased(), default: 0] += 1 }
                let isOmitted = options.tags == .omit && example.answer.isEmpty
                if let reason = isOmitted
                    ? Message("only tags")
                    : pairs?.skipReason(of: example.ordinal)
                        ?? implementation.skipReason(for: example, styles: options.styles ?? [])
                {
                    survey.skipped[reason, default: 0] += 1
                    continue
                }
                guard checkForWhisper(example, in: &survey) else { continue }
                speakers.add(example)
                for case let caveat? in implementation.caveats(for: example) + [
                    example.task.caveat, example.tagRemoval?.caveat,
                    implementation.caveat(forTimesOf: example, options: options),
                ] {
                    survey.caveats[caveat, default: 0] += 1
                }
                var size: Int64 = 0
                if readsRecordings, let span = example.audio {
                    size = try await media.size(of: span.mediaKey, chunk: example.chunkDescription)
                    if options.features?.truncates(span) == true { survey.truncated += 1 }
                }
                let files = survey.hasFieldFiles ? example.task.files : []
                let fileSize = Int64(files.map(\.bytes).reduce(0, +))
                let featureSize = Int64(example.audio.flatMap { options.features?.byteCount(for: $0) } ?? 0)
                let ownSize = example.utterance?.share(of: size) ?? size
                survey.add(example, mediaSize: ownSize + fileSize + featureSize)
                checkArguments(of: example, in: &survey)
                planner.add(
                    example, mediaSize: size + fileSize,
                    footprint: footprint(of: example, in: page, mediaSize: ownSize + fileSize, extras: extras)
                        + featureSize,
                    sortKey: implementation.sortKey(of: example))
            }
        }
        try await checkNothingWasErased()
        try selector.finish()
        survey.filtered = selector.excluded
        survey.caveats.merge(speakers.caveats, uniquingKeysWith: +)
        try format.checkSuits(project.kind, media: mediaKinds, options: options)
        try checkRowCounts(of: survey, found: taskCount)
        return (survey, planner.finish())
    }

    /// - Returns: Whether the example is exported.
    private func checkForWhisper(_ example: Example, in survey: inout ExportSurvey) -> Bool {
        guard let findings = whisper?.check(example) else { return true }
        if let excess = findings.excess {
            guard options.features?.omitTooLong != true else {
                survey.skipped[excess, default: 0] += 1
                return false
            }
            survey.tooLong += 1
        }
        for caveat in findings.caveats { survey.caveats[caveat, default: 0] += 1 }
        return true
    }

    private func checkArguments(of example: Example, in survey: inout ExportSurvey) {
        guard survey.content.turnMembers.contains("tool_calls"), options.styles?.contains(.stringArguments) != true,
            let caveat = format.implementation.turns(of: example).caveatOnNumbers
        else { return }
        if view.subject.chats == nil {
            survey.notices[caveat, default: 0] += 1
        } else {
            survey.caveats[caveat, default: 0] += 1
        }
    }

    private func skipReason(of example: Example) -> Message? {
        if let part = example.part { return part.skipReason }
        return format.implementation.skipReason(in: example.task)
    }

    private func footprint(
        of example: Example, in page: LineagePage, mediaSize: Int64, extras: [ExportColumn]
    ) -> Int64 {
        var json = JSONBuilder()
        if !extras.isEmpty {
            json.members(of: ExportRecord(example: example, votes: page.votes(on: example)), columns: extras)
        }
        return format.implementation.footprint(
            of: example, mediaSize: mediaSize, extraSize: Int64(json.count), kind: project.kind)
    }

    private func checkRowCounts(of survey: ExportSurvey, found: Int) throws(ExportError) {
        let subject = "version \(version.name)"
        let expected = version.exampleCount - version.erasedCount
        guard found > 0 else {
            throw ExportError(
                .emptyVersion, subject, "it has no examples",
                remedy: "freeze a new version once some tasks have settled")
        }
        guard found == expected else {
            throw ExportError(
                .store, subject, "the database holds \(found) of its \(expected) examples",
                remedy: "restore the database from a backup, then export again")
        }
        guard survey.rows > 0 else {
            let reasons = survey.skipped.keys.sorted().joined(by: ", ")
            guard view.subject.chats == nil else {
                throw ExportError(
                    .emptyVersion, subject, "none of its examples is a chat with a prompt and a reply (\(reasons))",
                    remedy: view.namesQuestions
                        ? ExportSubject.remedyForUnclearChats
                        : "export a question's labels with \(option: .question, view.form.questions[0].name)")
            }
            throw ExportError(
                .emptyVersion, subject, "\(format) can hold none of its examples (\(reasons))",
                remedy: options.features?.omitTooLong == true
                    ? "cut the recordings into shorter tasks"
                    : options.tags == .keep ? "choose another format" : "choose another format, or keep the tags")
        }
    }
}
