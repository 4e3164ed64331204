import ArgumentParser
import Consensus
import DataMeasures
import QuorumCore

/// The aggregation method of `quorum consensus`.
enum ConsensusMethod: Equatable, ExpressibleByArgument {
    /// Chooses one of the submitted labels.
    case voting(VotingMethod)
    /// Chooses a transcript or assembles one word by word.
    case transcripts(TranscriptMethod)
    /// Combines rankings.
    case copeland

    static let all: [ConsensusMethod] =
        VotingMethod.allCases.map(ConsensusMethod.voting) + TranscriptMethod.allCases.map(ConsensusMethod.transcripts)
        + [.copeland]

    init?(argument: String) {
        guard let method = Self.all.first(where: { $0.name == argument }) else { return nil }
        self = method
    }

    var name: String {
        switch self {
        case .voting(let method): method.rawValue
        case .transcripts(let method): method.rawValue
        case .copeland: "copeland"
        }
    }

    var isForTranscripts: Bool {
        if case .transcripts = self { true } else { false }
    }

    var defaultValueDescription: String { name }
    static var allValueStrings: [String] { all.map(\.name) }
}

/// What `quorum consensus` takes the answers for.
enum VoteKind: String, CaseIterable, ExpressibleByArgument {
    case classification, multilabel, rating, span, segments, relations, each

    var structure: VoteStructure? {
        self == .classification ? nil : TaskKind(rawValue: rawValue).map(VoteStructure.answers) ?? .elements
    }
}
