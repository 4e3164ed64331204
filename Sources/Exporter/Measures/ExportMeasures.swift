internal import Consensus
internal import CoreAlgorithms
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Statistics

/// Measures an export as it is written: inter-annotator agreement, duplicates within and across splits, label counts,
/// durations and levels.
///
/// - Complexity: Stores 8 bytes per text and 24 per recording, and the answers of tasks that have several.
struct ExportMeasures {
    private var contents = ContentHashes()
    private var rows = SplitCounts()
    private var labels: [String: SplitCounts] = [:]
    private var seconds: [Split: [Double]] = [:]
    private var levels: [Double] = []
    private var votes: ExportedVotes
    /// The question of each row's label; nil for a whole form.
    private let sole: QuestionSettings?
    /// The same, as the project's form has it.
    private let asked: QuestionSettings?
    /// The questions of a whole form, with the votes on each.
    private var questions: [(settings: QuestionSettings, votes: ExportedVotes)]
    /// Rows that were chosen by their label lack the other labels, so chance seems to explain all of their agreement.
    private let isChosenByLabel: Bool
    /// Whether each row's label is one of a few values.
    private let countsLabels: Bool
    private let hasTextMedium: Bool

    init(_ view: FormView) {
        let project = view.project
        isChosenByLabel = !view.subject.keep.isEmpty
        asked = view.question
        sole = view.question == nil ? nil : project.questions[0]
        countsLabels = sole?.hasClasses == true
        hasTextMedium = view.form.medium == .text
        questions = (sole == nil ? project.questions : []).filter(\.isIndependent).map {
            ($0, ExportedVotes(storesSingleVotes: false))
        }
        // The ordinal alpha sums in the order of the codes, so omitting a rating could change its last digit.
        votes = ExportedVotes(storesSingleVotes: project.kind.answerShape == .number)
    }

    var answers: AnswerCounts {
        AnswerCounts(annotators: votes.coder.annotators.count, count: votes.count, blind: votes.blind)
    }

    mutating func add(_ example: Example, votes: ArraySlice<VersionVote>) {
        let split = example.split
        rows[split] += 1
        add(example.task, of: example)
        if countsLabels {
            labels[example.label.label, default: SplitCounts()][split] += 1
        }
        if let span = example.audio {
            seconds[split, default: []].append(span.duration)
            if span.rmsDBFS.isFinite { levels.append(span.rmsDBFS) }
        }
        self.votes.add(votes)
    }

    private mutating func add(_ task: FormTask, of example: Example) {
        let split = example.split

        // A main recording is added when it is read.
        if hasTextMedium, example.audio == nil {
            contents.add(Self.hash(task.identity, seed: UInt64(example.part?.number ?? 0)), in: split)
        }
        for index in questions.indices {
            let question = questions[index].settings
            for votes in task.votes(on: question) { questions[index].votes.add(votes[...]) }
            for case let label? in task.answer[question] where question.hasClasses {
                labels[question.qualified(label), default: SplitCounts()][split] += 1
            }
        }
    }

    /// Adds the content of a recording. The order of these calls does not matter.
    mutating func addRecording(hash: UInt64, in split: Split) { contents.add(hash, in: split) }

    func values(with unsettled: UnsettledVotes) -> MeasuredValues {
        let labelCounts = labels.map { (label: $0.key, counts: $0.value) }
        let mostFrequentFirst = labelCounts.sorted { ($1.counts.total, $0.label) < ($0.counts.total, $1.label) }
        let coefficients = isChosenByLabel ? [] : agreement(with: unsettled)
        return MeasuredValues(
            values: coefficients + repeats + audioStatistics, labels: mostFrequentFirst,
            countsUnsettledTasks: !isChosenByLabel && !unsettled.isEmpty, omitsAgreement: isChosenByLabel)
    }

    private static func hash(_ texts: [String], seed: UInt64) -> UInt64 {
        texts.reduce(ByteHash.hash(word: seed, seed: 0)) { hash, text in
            var text = text
            return text.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: hash) }
        }
    }

    private func agreement(with unsettled: UnsettledVotes) -> [MeasuredValue] {
        if let sole, let asked {
            return sole.isIndependent ? Self.agreement(of: votes, and: unsettled.items(of: asked), on: sole) : []
        }
        return questions.flatMap { question, votes in
            Self.agreement(of: votes, and: unsettled.items(of: question), on: question).map {
                MeasuredValue(
                    name: "\($0.name).\(question.name)", title: "\(question.name): \($0.title)", value: $0.value,
                    kind: $0.kind, interval: $0.interval, method: $0.method)
            }
        }
    }

    private static func agreement(
        of votes: ExportedVotes, and unsettled: [[VersionVote]], on question: QuestionSettings
    )
        -> [MeasuredValue]
    {
        var votes = votes
        for item in unsettled { votes.add(item[...]) }
        let found = QuestionAgreement(votes.coder.coded, keys: votes.coder.answerKeys, to: question)
        func measured(_ name: String, _ title: String, _ value: Double?, _ interval: AgreementIntervals.Interval?)
            -> MeasuredValue?
        {
            let method =
                "\(found.whole.comparedItems) tasks with two or more answers"
                + (interval == nil ? "" : "; bootstrap interval")
            return value.map {
                MeasuredValue(
                    name: "labels.agreement.\(name)", title: title, value: $0, kind: .coefficient,
                    interval: interval.map { $0.low...$0.high }, method: method)
            }
        }
        let name = found.metric == .meanSimilarity ? "similarity" : "krippendorff_alpha"
        let equal = measured("percent", "Pairwise agreement", found.whole.observed, found.intervals.observed)
        return [
            measured(name, found.metric.title, found.value, found.interval), question.agreesByResemblance ? nil : equal,
        ]
        .compactMap(\.self)
    }

    private var duplicateMethod: String { "exact match of " + (seconds.isEmpty ? "texts" : "recordings") }

    /// The duplicates in each split, and the examples of each split that also occur in an earlier one.
    private var repeats: [MeasuredValue] {
        // Duplicates are unknown if the format did not need the recordings.
        guard contents.count == rows.total else { return [] }
        let sorted = contents.sorted()
        let splits = Split.allCases.filter { rows[$0] > 0 }
        let duplicates = splits.map { split in
            count(
                "duplicates.exact.surplus_rows.\(split.rawValue)", "Duplicates in \(split.rawValue)",
                sorted.duplicateCount(in: split), of: split)
        }
        let overlaps = splits.enumerated().flatMap { index, split in
            splits[..<index].map { other in
                count(
                    "leakage.exact_overlap.rows.\(split.rawValue).\(other.rawValue)",
                    "Examples in \(split.rawValue) that are also in \(other.rawValue)",
                    sorted.overlapCount(of: split, with: other), of: split)
            }
        }
        return duplicates + overlaps
    }

    private func count(_ name: String, _ title: String, _ value: Int, of split: Split) -> MeasuredValue {
        let interval = ProportionInterval(successes: Double(value), trials: rows[split])
        return MeasuredValue(
            name: name, title: title, value: Double(value), kind: .count(of: rows[split]),
            interval: interval.map { $0.low...$0.high },
            method: duplicateMethod + "; Wilson interval")
    }

    private var audioStatistics: [MeasuredValue] {
        var values = Split.allCases.compactMap { split in
            Self.median(seconds[split] ?? []).map {
                MeasuredValue(
                    name: "stats.audio.duration.median.\(split.rawValue)",
                    title: "Median duration in \(split.rawValue)", value: $0, kind: .seconds,
                    interval: nil,
                    method: "from sample counts")
            }
        }
        if let level = Self.median(levels) {
            values.append(
                MeasuredValue(
                    name: "stats.audio.rms.median", title: "Median RMS level", value: level,
                    kind: .decibels, interval: nil, method: "relative to full scale"))
        }
        return values
    }

    private static func median(_ numbers: [Double]) -> Double? {
        guard !numbers.isEmpty else { return nil }
        let sorted = numbers.sorted()
        return (sorted[(sorted.count - 1) / 2] + sorted[sorted.count / 2]) / 2
    }
}

extension QuestionSettings {
    /// Whether an answer is one of a few values.
    fileprivate var hasClasses: Bool { kind.answerShape == .number || kind.answerShape == .label && !choosesOptions }
}
