import Consensus
import Diarisation
package import QuorumCore

/// The vote of several RTTM files on each of their recordings.
package struct TurnConsensus {
    let inputs: [TurnFile]
    let policy: QuorumPolicy?
    /// The names of all recordings, sorted.
    let names: [String]
    package private(set) var result: TurnFile
    /// The recordings that the policy does not settle, which the result lacks.
    private(set) var unsettled: [(name: String, quorum: SegmentQuorum)] = []
    /// For the result and then each input, on the same recordings.
    private(set) var scores: [(path: String, errors: DiarisationErrors)] = []
    package private(set) var notes: [String]

    package init(_ inputs: [TurnFile], policy: QuorumPolicy?, out: String) throws {
        self.inputs = inputs
        self.policy = policy
        names = Set(inputs.flatMap(\.recordings.keys)).sorted()
        result = TurnFile(path: out)
        notes = inputs.flatMap(\.notes)
        guard names.count < inputs.reduce(0, { $0 + $1.recordings.count }) else {
            throw CommandFailure(
                "no_overlap",
                "no recording is in two of the files (\(Self.listed(names))); give a recording the same name in the "
                    + "second field of each")
        }
        for input in inputs {
            note("missing from \(input.path), which has no vote there", names.filter { input.recordings[$0] == nil })
        }
        for name in names { vote(on: name) }
    }

    /// - Parameter collar: In milliseconds.
    package mutating func score(with gold: TurnFile, collar: Int) throws {
        guard names.contains(where: { gold.recordings[$0] != nil }) else {
            throw CommandFailure(
                "no_overlap", "\(gold.path): it has none of the recordings (\(Self.listed(names))); use the same names",
                path: gold.path)
        }
        notes += gold.notes
        note("missing from \(gold.path), and not scored", names.filter { gold.recordings[$0] == nil })
        note("only in \(gold.path), and not scored", Set(gold.recordings.keys).subtracting(names).sorted())
        let references = gold.recordings.filter { result.recordings[$0.key] != nil }
        for file in [result] + inputs where !references.isEmpty {
            var errors = DiarisationErrors()
            for (name, turns) in references {
                errors.add(file.recordings[name] ?? [], reference: turns, collar: collar)
            }
            scores.append((file.path, errors))
        }
    }

    private mutating func vote(on name: String) {
        let answers = inputs.compactMap { $0.recordings[name] }
        guard let policy else {
            result.recordings[name] = MedianTurns.of(answers)
            return
        }
        var matching = Matching(policy)
        matching.similarity = Matching.defaultSimilarity
        let quorum = SegmentQuorum(answers, hasSpeakers: true, policy: policy, matching: matching)
        if quorum.state == .settled {
            result.recordings[name] = quorum.accepted
        } else {
            unsettled.append((name, quorum))
            notes.append("\(name) is \(quorum.state.rawValue), and left out. \(quorum.reason)")
        }
    }

    private mutating func note(_ text: String, _ recordings: [String]) {
        if !recordings.isEmpty { notes.append("\(text): \(Self.listed(recordings))") }
    }

    private static func listed(_ names: [String], limit: Int = 5) -> String {
        names.prefix(limit).joined(separator: ", ") + (names.count > limit ? " and \(names.count - limit) more" : "")
    }
}
