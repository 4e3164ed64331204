internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// What a row is, if its task becomes several.
final class TaskPart: Sendable {
    enum Subject: Sendable {
        case segment(Utterance)
        /// The positions of two ranked options.
        case pair(a: Int, b: Int)
    }

    /// Its position among the task's parts.
    let number: Int
    let subject: Subject
    /// What each answer says about it.
    let votes: [VersionVote]
    /// Why it is no row.
    let skipReason: Message?

    init(_ number: Int, _ subject: Subject, votes: [VersionVote] = [], skipReason: Message? = nil) {
        self.number = number
        self.subject = subject
        self.votes = votes
        self.skipReason = skipReason
    }
}

extension Example {
    var utterance: Utterance? {
        if case .segment(let utterance) = part?.subject { utterance } else { nil }
    }

    /// One part of this task, as an example of its own.
    func narrowed(to part: TaskPart, content: ChunkContent, label: ConsensusLabel, tags: TranscriptTags? = nil)
        -> Example
    {
        let suffix =
            switch part.subject {
            case .segment: part.number.zeroPadded(to: 4)
            case .pair(let a, let b): "\(a)-\(b)"
            }
        return Example(
            key: "\(key)-\(suffix)", ordinal: ordinal, split: split, group: group,
            chunk: Chunk(id: chunk.id, source: chunk.source, ordinal: chunk.ordinal, content: content),
            source: sharedSource,
            label: label, item: item, tags: tags, task: task, part: part)
    }
}

extension ConsensusLabel {
    /// Another label from the same decision.
    func replaced(by label: String, support: Int) -> ConsensusLabel {
        ConsensusLabel(
            task: task, label: label, key: label, support: support, votes: votes, method: method,
            annotations: annotations, decidedAt: decidedAt)
    }
}
