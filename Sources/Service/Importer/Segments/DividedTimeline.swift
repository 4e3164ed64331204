internal import Consensus
internal import QuorumCore

/// A timeline as an answer for each task of its recording. A segment that spans a cut is divided, and so are its words.
struct DividedTimeline {
    struct Share {
        var answer = FormAnswer()
        /// The row of its first segment, or nil if it has none.
        var row: Int?
        /// Why the task can get no answer.
        var problem: (row: Int, reason: Message)?
        var isEstimated = false
    }

    /// The segments of one question in one task.
    private struct Pieces {
        var all: [(segment: TimedSegment, text: String, values: [String: JSONTree])] = []
        var positions: [TimedSegment: Int] = [:]
    }

    private static let advice: Message = "add the recording as one task (\(option: .whole))"

    /// One for each chunk.
    private(set) var shares: [Share]
    /// The segments and relations that are in no task.
    private(set) var losses: [(row: Int, reason: Message)] = []
    private(set) var tally = RecordingTally()

    private let form: Form
    private let tasks: RecordingTasks
    private let isDraft: Bool
    private let hasChannels: Bool

    /// - Parameter latestTime: Later times are clearly after the end of the recording.
    init(
        _ timeline: RecordingTimeline, row: Int, of form: Form, among tasks: RecordingTasks, latestTime: Double,
        isDraft: Bool
    ) {
        (self.form, self.tasks, self.isDraft) = (form, tasks, isDraft)
        hasChannels = tasks.chunks.contains { $0.channel != nil }
        shares = tasks.chunks.map { _ in Share() }
        var places: [String: [[Int: Int]]] = [:]
        for question in form.questions {
            if let marks = timeline.marks[question.name] {
                places[question.name] = divide(marks, of: question)
            } else if let value = timeline.others[question.name] {
                if question.kind == .relations, let ends = places[question.on ?? ""] {
                    divide(relations: value.elements ?? [], of: question, ends: ends, row: row)
                    continue
                }
                for index in shares.indices { shares[index].answer.members[question.name] = value }
                if shares.count > 1, value != .array([]) {
                    refuseAll(row, "\"\(question.name)\" is about the whole recording, which was cut; \(Self.advice)")
                }
            }
        }
        if !isDraft { refuse(timeline.exclusions, row: row) }
        let utterances = timeline.utterances
        // Such times may be in another unit, or of another recording.
        if !isDraft, let late = utterances.first(where: { $0.hasWords(after: latestTime) }) {
            refuseAll(late.row, RecordingTasks.overshootReason)
        } else if !utterances.isEmpty, shares.allSatisfy({ $0.row == nil && $0.problem == nil }) {
            refuseAll(row, "none of its segments lies in a task; check their times")
        }
    }

    /// An answer would say that nobody speaks there. What is too short for a task of its own counts as a pause.
    private mutating func refuse(_ exclusions: [Range<Double>], row: Int) {
        for time in exclusions {
            for index in tasks.indices(touching: time)
            where time.clamped(to: tasks.chunks[index].time).length > RecordingCuts.minLength - RecordingTasks.precision
            {
                shares[index].problem = (
                    row, "the task has a stretch that the file excludes from scoring; label it, or import suggestions"
                )
            }
        }
    }

    private mutating func refuseAll(_ row: Int, _ reason: Message) {
        for index in shares.indices { shares[index].problem = (row, reason) }
    }

    /// - Returns: For each mark, its position in each chunk that it is in.
    private mutating func divide(_ marks: [RecordingTimeline.Mark], of question: QuestionSettings) -> [[Int: Int]] {
        var pieces = tasks.chunks.map { _ in Pieces() }
        let places = marks.map { place($0, in: &pieces) }
        let (words, writer) = (form.transcription(of: question), question.question as? SegmentQuestion)
        for index in shares.indices {
            let all = pieces[index].all
            shares[index].answer.members[question.name] = writer?.value(of: all.map(\.segment))
            for child in form.questions where child.each == question.name {
                shares[index].answer.members[child.name] = .array(
                    all.map { child.name == words?.name ? .string($0.text) : $0.values[child.name] ?? .null })
            }
        }
        return places
    }

    private mutating func place(_ mark: RecordingTimeline.Mark, in pieces: inout [Pieces]) -> [Int: Int] {
        let said = mark.utterance
        let touched = tasks.indices(touching: said.time, channel: said.channel).filter {
            part(of: mark, in: $0).length > 0
        }
        guard !touched.isEmpty else {
            let isPoint = said.time.length < 0.001
            losses.append((said.row, isPoint ? "the segment has no length" : "its recording has no task at that time"))
            return [:]
        }
        guard !hasChannels || said.channel != nil else {
            for index in touched {
                shares[index].problem = (said.row, "the recording's channels were split, and a segment names none")
            }
            return [:]
        }
        var (places, covered): ([Int: Int], Double) = ([:], 0)
        for (index, text) in words(of: mark, in: touched) {
            let segment = part(of: mark, in: index)
            let position = pieces[index].positions[segment] ?? pieces[index].all.count
            if position == pieces[index].all.count {
                pieces[index].positions[segment] = position
                pieces[index].all.append((segment, text, mark.values))
            } else if pieces[index].all[position].text != text || pieces[index].all[position].values != mark.values {
                shares[index].problem = (said.row, "two segments of one track have the same times; join them")
            }
            places[index] = position
            shares[index].row = shares[index].row ?? said.row
            covered += Double(segment.length) / 1000
        }
        if places.count > 1 { tally.dividedSegments += 1 }
        if !places.isEmpty, said.time.length - covered > RecordingTasks.precision { tally.shortenedSegments += 1 }
        return places
    }

    /// The text of a mark in each chunk. A mark with words ends at a cut beyond which it has none.
    private mutating func words(of mark: RecordingTimeline.Mark, in touched: [Int]) -> [Int: String] {
        let said = mark.utterance
        let hasMoreTexts = mark.values.contains { $1 != .null && form[question: $0]?.kind == .transcription }
        guard !said.text.isEmpty || hasMoreTexts else {
            return Dictionary(uniqueKeysWithValues: touched.map { ($0, "") })
        }
        let dealt = RecordingTasks(touched.map { tasks.chunks[$0] }).deal([said], mayEstimate: isDraft)
        losses += dealt.strayRows.map { ($0, "its recording has no task at the time of some of its words") }
        var texts: [Int: String] = touched.count == 1 && said.text.isEmpty ? [touched[0]: ""] : [:]
        for (index, share) in zip(touched, dealt.shares) {
            if share.undividedRow != nil || hasMoreTexts && touched.count > 1 {
                shares[index].problem = (said.row, "a segment without word times spans two tasks; \(Self.advice)")
            } else if !share.parts.isEmpty {
                texts[index] = share.parts.joined.text
                if share.estimatedRow != nil { shares[index].isEstimated = true }
            }
        }
        return texts
    }

    /// In milliseconds of the chunk.
    private func part(of mark: RecordingTimeline.Mark, in index: Int) -> TimedSegment {
        let chunk = tasks.chunks[index]
        func offset(_ time: Double) -> Int {
            min(Int(((time - chunk.time.lowerBound) * 1000).rounded()), chunk.milliseconds ?? .max)
        }
        let time = mark.utterance.time.clamped(to: chunk.time)
        return TimedSegment(start: offset(time.lowerBound), end: offset(time.upperBound), track: mark.track)
    }

    private mutating func divide(relations: [JSONTree], of question: QuestionSettings, ends: [[Int: Int]], row: Int) {
        func places(_ end: JSONTree?) -> [Int: Int] {
            end?.integer.flatMap { ends.indices.contains($0) ? ends[$0] : nil } ?? [:]
        }
        var lists = shares.map { _ in [JSONTree]() }
        for relation in relations {
            var (members, isKept) = (relation.members ?? [:], false)
            for (index, from) in places(relation["from"]) {
                guard let to = places(relation["to"])[index] else { continue }
                (members["from"], members["to"], isKept) = (JSONTree(integer: from), JSONTree(integer: to), true)
                lists[index].append(.object(members))
            }
            if !isKept { losses.append((row, "a relation links segments of different tasks; \(Self.advice)")) }
        }
        for index in shares.indices { shares[index].answer.members[question.name] = .array(lists[index]) }
    }
}
