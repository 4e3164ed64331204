internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Writes `lineage.jsonl`, which traces each example from its row in a shard back to its source file.
struct LineageFile {
    static let fileName = "lineage.jsonl"

    private let file: HashingWriter
    /// Encoded once, because it is the same on every line.
    private let version: String
    private let decision: DecisionRule
    private let isForWhisper: Bool
    private var source: EncodedSource?
    private var line = JSONBuilder()

    init(in folder: OutputFolder, project: Project, version: DatasetVersion, isForWhisper: Bool) throws(ExportError) {
        self.isForWhisper = isForWhisper
        file = try folder.create(Self.fileName)
        self.version = JSONBuilder.object {
            $0.member("project", project.name)
            $0.member("name", version.name)
            $0.member("digest", version.digest)
        }
        decision = DecisionRule(
            policy: project.policy.description,
            resemblance: project.questions.contains(where: \.agreesByResemblance) ? project.question : nil)
    }

    mutating func write(_ example: Example, shard: String, row: Int, from page: LineagePage) throws(ExportError) {
        let source = if let source, source.id == example.chunk.source { source } else { EncodedSource(example.source) }
        self.source = source
        line.removeAll()
        line.object { [version, decision, isForWhisper] line in
            line.member("shard", shard)
            line.member("row", row)
            line.member("id", example.key)
            line.member("split", example.split.rawValue)
            if isForWhisper { line.member("whisper_language", WhisperRequirements.language(of: example)) }
            line.member("version", json: version)
            line.origin(of: example, in: source, from: page, decidedBy: decision)
            guard let rejected = example.rejected else { return }
            line.object("rejected") { line in
                line.member("id", rejected.key)
                line.origin(of: rejected, in: EncodedSource(rejected.source), from: page, decidedBy: decision)
            }
        }
        line.newline()
        try file.copy(line.written)
    }
}

/// How the project decides labels.
private struct DecisionRule {
    let policy: String
    /// Set if an answer can support a label without being equal to it.
    let resemblance: (any Question)?
}

extension JSONBuilder {
    /// Adds the members that trace one task: its label, the answers behind that, and its source.
    fileprivate mutating func origin(
        of example: Example, in source: EncodedSource, from page: LineagePage, decidedBy rule: DecisionRule
    ) {
        let label = example.label
        object("consensus") { $0.members(of: label, policy: rule.policy) }
        if example.task.view.namesQuestions {
            array("questions") {
                $0.standings(of: example.task, element: example.utterance == nil ? nil : example.part?.number)
            }
        }
        if let part = example.part { object("part") { $0.members(of: part) } }
        array("annotations") { line in
            for vote in page.votes(on: example) {
                let supports = rule.resemblance?.supports(vote.key, label: label.key)
                line.object { $0.members(of: vote, supports: supports ?? (vote.key == label.key)) }
            }
        }
        array("adjudications") { line in
            // The label of a long task would be repeated for each of its parts.
            for decision in page.decisions[label.task] ?? [] {
                line.object { $0.members(of: decision, withLabel: example.part == nil) }
            }
        }
        if let prediction = page.predictions[label.task] { object("prediction") { $0.members(of: prediction) } }
        object("chunk") { $0.members(of: example.chunk) }
        object("source") { line in
            line.members(json: source.beforeGroup)
            line.member("group", example.group)
            line.members(json: source.afterGroup)
        }
    }

    fileprivate mutating func members(of part: TaskPart) {
        switch part.subject {
        case .segment(let utterance):
            member("segment", part.number)
            member("track", utterance.track)
        case .pair(let a, let b):
            member("a", a)
            member("b", b)
        }
    }

    /// - Parameter element: The only one to list.
    fileprivate mutating func standings(of task: FormTask, element: Int?) {
        for question in task.view.questions {
            let own = element.map { [task.standing(of: question, element: $0)] }
            for case let standing? in own ?? task.standings(of: question) {
                object { line in
                    line.member("name", standing.name)
                    line.member("element", standing.element)
                    line.member("support", standing.support)
                    line.member("votes", standing.votes)
                    line.member("method", standing.method)
                }
            }
        }
    }

    fileprivate mutating func members(of label: ConsensusLabel, policy: String) {
        member("task", label.task.value)
        member("label", label.label)
        member("key", label.key)
        member("support", label.support)
        member("votes", label.votes)
        member("agreement", label.agreement)
        member("method", label.method)
        member("policy", policy)
        member("decided_at", label.decidedAt.iso8601)
    }

    fileprivate mutating func members(of vote: VersionVote, supports: Bool) {
        member("id", vote.annotation.value)
        member("annotator", vote.annotator)
        member("answer", vote.answer)
        member("supports", supports)
    }

    fileprivate mutating func members(of prediction: Prediction) {
        member("id", prediction.id.value)
        member("model", prediction.model)
        if let score = prediction.score { member("score", score) }
    }

    fileprivate mutating func members(of decision: Adjudication, withLabel: Bool) {
        member("id", decision.id.value)
        member("expert", "annotator-\(decision.expert)")
        if withLabel { member("label", decision.label) }
        array("errors") { line in
            for error in decision.errors { line.string(error) }
        }
        member("decided_at", decision.createdAt.iso8601)
        if let group = decision.groupAction { member("group_act", group.value) }
    }

    fileprivate mutating func members(of chunk: Chunk) {
        member("id", chunk.id.value)
        member("ordinal", chunk.ordinal)
        switch chunk.content {
        case .audio(let span):
            member("sample_rate", span.sampleRate)
            member("start_sample", span.startSample)
            member("end_sample", span.endSample)
            member("start", span.start)
            member("end", span.end)
            member("cut", span.cut.rawValue)
        case .text(let span):
            member("start_byte", span.startByte)
            member("end_byte", span.endByte)
        }
    }
}

/// A source's JSON members, encoded once for all its consecutive examples.
private struct EncodedSource {
    let id: SourceID
    let beforeGroup: String
    let afterGroup: String

    init(_ source: Source) {
        id = source.id
        beforeGroup = JSONBuilder.members {
            $0.member("id", source.id.value)
            $0.member("filename", source.filename)
            $0.member("sha256", source.sha256)
            $0.member("bytes", source.bytes)
        }
        afterGroup = JSONBuilder.members {
            $0.member("language", source.details.language)
            $0.member("licence", source.details.licence)
            $0.member("consent", source.details.consent)
        }
    }
}
