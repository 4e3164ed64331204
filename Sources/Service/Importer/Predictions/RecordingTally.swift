internal import QuorumCore

/// What an import did to recordings besides adding drafts and answers, summed over all of them.
struct RecordingTally {
    struct Cuts {
        var recordings = 0
        var tasks = 0

        mutating func add(tasks: Int, recordings: Int = 1) {
            self.recordings += recordings
            self.tasks += tasks
        }

        var description: Message { "\(recordings) recording\(plural: recordings) into \(tasks) task\(plural: tasks)" }
    }

    /// Cut as the user asked, and cut again so that no words are lost.
    var cut = Cuts(), adjusted = Cuts()
    var estimated = 0, overshot = 0, mixedSpeakers = 0, staleDrafts = 0, replacedGold = 0
    var dividedSegments = 0, shortenedSegments = 0, emptyAnswers = 0
    /// The recordings with named speakers that became one task, and those that have several.
    var joined = 0, partedSpeakers = 0
    var replacedDrafts: [String: Int] = [:]
    var languages: [String: Int] = [:]
    /// The models whose drafts are no longer the latest, and those whose drafts went with their tasks.
    var otherModels: Set<String> = [], removedModels: Set<String> = []

    static func += (sum: inout RecordingTally, more: RecordingTally) {
        sum.cut.add(tasks: more.cut.tasks, recordings: more.cut.recordings)
        sum.adjusted.add(tasks: more.adjusted.tasks, recordings: more.adjusted.recordings)
        for field in [
            \RecordingTally.estimated, \.overshot, \.mixedSpeakers, \.staleDrafts, \.replacedGold, \.dividedSegments,
            \.shortenedSegments, \.emptyAnswers, \.joined, \.partedSpeakers,
        ] {
            sum[keyPath: field] += more[keyPath: field]
        }
        sum.replacedDrafts.merge(more.replacedDrafts, uniquingKeysWith: +)
        sum.languages.merge(more.languages, uniquingKeysWith: +)
        sum.otherModels.formUnion(more.otherModels)
        sum.removedModels.formUnion(more.removedModels)
    }

    var notes: [Message] {
        func names(_ models: Set<String>) -> String { models.sorted().map { "\"\($0)\"" }.joined(separator: ", ") }
        let notes: [(applies: Bool, text: Message)] = [
            (cut.recordings > 0, "cut \(cut.description); what lies between them has no task"),
            (adjusted.recordings > 0, "moved cuts to where segments end, and so cut \(adjusted.description)"),
            (joined > 0, "kept \(joined) recording\(plural: joined) whole, so that each speaker stays one person"),
            (
                partedSpeakers > 0,
                "in \(partedSpeakers) recording\(plural: partedSpeakers), a speaker counts as another person in each "
                    + "task; \(option: .whole) adds a recording of up to an hour as one"
            ),
            (
                !removedModels.isEmpty,
                "the suggestions of \(names(removedModels)) went with the old tasks; import them again"
            ),
            (
                estimated > 0,
                "in \(estimated) task\(plural: estimated), the first or last words are placed by an estimate"
            ),
            (
                overshot > 0,
                "in \(overshot) task\(plural: overshot), a segment ends after the recording; check its last words"
            ),
            (
                mixedSpeakers > 0,
                "several people speak in \(mixedSpeakers) task\(plural: mixedSpeakers); \(option: .cut, "speakers") "
                    + "parts them"
            ),
            (!otherModels.isEmpty, "the suggestions of \(names(otherModels)) are kept, but are no longer the latest"),
            (
                staleDrafts > 0,
                "the file has no words for \(staleDrafts) task\(plural: staleDrafts), whose earlier suggestions stay"
            ),
            (
                dividedSegments > 0,
                "divided \(dividedSegments) segment\(plural: dividedSegments) between tasks; \(option: .whole) adds a "
                    + "recording as one"
            ),
            (
                shortenedSegments > 0,
                "shortened \(shortenedSegments) segment\(plural: shortenedSegments) to the edge of a task"
            ),
            (
                emptyAnswers > 0,
                "the file has no segments for \(emptyAnswers) task\(plural: emptyAnswers), which counts as \"nothing "
                    + "to mark\""
            ),
            (replacedGold > 0, "replaced the gold answers of \(replacedGold) task\(plural: replacedGold)"),
        ]
        let replaced: [Message] = replacedDrafts.sorted { $0.key < $1.key }.map {
            "replaced \($1) earlier suggestion\(plural: $1) of \"\($0)\"; to compare two transcripts, give each "
                + "its own \(option: .model)"
        }
        let recorded: [Message] = languages.sorted { $0.key < $1.key }.map {
            "recorded the language \($0) for \($1) recording\(plural: $1)"
        }
        return notes.filter(\.applies).map(\.text) + replaced + recorded
    }
}

/// "1 task" or "2 tasks".
package func counted(_ count: Int, _ noun: String) -> String { "\(count) \(noun)\(count == 1 ? "" : "s")" }
