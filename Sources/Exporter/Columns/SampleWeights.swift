internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Sample weights from agreement and annotator reliability, computed from a version's frozen votes only.
///
/// If `s` is an answer's score against the label and `r` is its annotator's reliability, an example's weight is
///
///     Σ r s / Σ r  ×  (1 − Π (1 − r s))
///
/// The first factor falls when reliable annotators disagree. The second rises with each supporter, which ranks five
/// unanimous answers above one.
struct SampleWeights: Sendable {
    private struct Accuracy {
        var score = 0.0
        var answers = 0.0

        /// Laplace smoothing keeps an annotator with few answers near 0.5.
        var reliability: Double { (score + 1) / (answers + 2) }
    }

    private let question: any Question
    private var accuracies: [String: Accuracy] = [:]

    init(_ project: Project) {
        question = project.question
    }

    /// Scores an example's annotators. Call this in version order, so that the sums are reproducible.
    mutating func add(_ label: ConsensusLabel, votes: ArraySlice<VersionVote>) {
        // A single answer that became the label says nothing about its annotator.
        guard votes.count > 1 || label.isAuthoritative else { return }
        for vote in votes {
            var accuracy = accuracies[vote.annotator] ?? Accuracy()
            accuracy.score += question.score(vote.key, truth: label.key)
            accuracy.answers += 1
            accuracies[vote.annotator] = accuracy
        }
    }

    var column: ExportColumn {
        ExportColumn("weight", .float64, "a sample weight from 0 to 1, based on agreement and annotator reliability") {
            .float64(weight(of: $0))
        }
    }

    private func weight(of record: ExportRecord) -> Double {
        let label = record.example.label
        if label.isAuthoritative { return 1 }
        // An accepted prediction counts as one answer from an annotator with no track record.
        if record.votes.isEmpty { return Accuracy().reliability }
        var (total, supporting, allWrong) = (0.0, 0.0, 1.0)
        for vote in record.votes {
            let reliability = accuracies[vote.annotator, default: Accuracy()].reliability
            let support = reliability * question.score(vote.key, truth: label.key)
            total += reliability
            supporting += support
            allWrong *= 1 - support
        }
        return supporting / total * (1 - allWrong)
    }
}

extension ConsensusLabel {
    /// Whether the label is an expert's decision or a gold answer, which does not depend on the votes.
    fileprivate var isAuthoritative: Bool { method == Self.adjudicated || method == Self.gold }
}
