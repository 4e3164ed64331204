import Foundation
import Importer
import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import QuorumCore
import ServiceRecords

/// Moves the cut between two audio chunks, or passes an annotator's proposal on to the experts.
struct CutService: Sendable {
    /// The end of a chunk.
    enum Edge: String, Codable, CaseIterable, Sendable { case start, end }

    enum Outcome {
        case moved(Cut, newTasks: [TaskID])
        case proposed(TaskFlag)
    }

    static let minChunkSeconds = 0.1
    /// The request waits while both chunks are written again.
    static let maxPairSeconds = 600.0

    let store: LabelStore
    let contexts: ContextService
    let recutter: Recutter

    /// - Parameter sample: The first sample after the new cut, counted from the start of the source.
    func move(_ edge: Edge, to sample: Int64, by member: MemberContext) async throws -> Outcome {
        let (current, before, after) = try await contexts.context(for: member)
        if current.isReplaced { throw StoreError.chunkReplaced }
        let cut =
            edge == .start
            ? before.map { Cut(before: $0, after: current) } : after.map { Cut(before: current, after: $0) }
        guard let cut, let first = cut.before.audio, let second = cut.after.audio else {
            throw DomainError.conflict("There is no recording on the other side of this cut, so it cannot be moved.")
        }
        try Self.check(sample, between: first, and: second)
        let mover = CutMover(id: member.user.id, isExpert: member.role.may(.adjudicate))
        if try await store.sources.obstacle(toMoving: cut, mover, at: .now) == nil {
            let tasks = try await recutter.withChunks(first, second, cutAt: sample, of: current.chunk.source) {
                try await store.sources.move(cut, to: $0, by: mover, dividing: DividedCaptions.drafts, at: .now)
            }
            if let tasks { return .moved(cut, newTasks: tasks) }
        }
        if mover.isExpert { throw try await refusal(toMove: cut, by: mover, as: member.user.viewer) }
        let shift = Double(sample - second.startSample) / Double(second.sampleRate)
        let note =
            "Proposal: move the \(edge.rawValue) of this chunk \(String(format: "%.2f", abs(shift))) s "
            + "\(shift < 0 ? "earlier" : "later"), to sample \(sample)."
        return .proposed(
            try await store.labeling.flag(
                current.task, as: .cut, note: note, in: member.project, by: mover.id, at: .now))
    }

    /// Tells an expert why the cut stays. An annotator is not told, because that would give gold tasks away.
    private func refusal(toMove cut: Cut, by mover: CutMover, as viewer: Viewer) async throws -> DomainError {
        switch try await store.sources.obstacle(toMoving: cut, mover, at: .now) {
        case .gold:
            // This reveals as much as the task list does, so it counts as viewing the tasks.
            for task in [cut.before.task, cut.after.task] { _ = try await store.review.task(task, for: viewer) }
            return .conflict("One of the two chunks is a gold task, so its cuts cannot be moved.")
        case .discarded:
            return .conflict("One of the two chunks was discarded, and would come back; undo that decision first.")
        case .withheld: return .conflict("One of the two chunks is flagged as private; decide on that flag first.")
        case .checked:
            return .conflict("The label of one of the two chunks was spot-checked; undo that check first.")
        case .needsExpert, nil: return .conflict("One of the two tasks has just changed; try again.")
        }
    }

    private static func check(_ sample: Int64, between first: AudioSpan, and second: AudioSpan) throws {
        guard first.duration + second.duration <= maxPairSeconds else {
            throw DomainError.conflict(
                "The two chunks are longer than \(Int(maxPairSeconds / 60)) minutes together, which is the limit for "
                    + "moving a cut.")
        }
        guard !second.startsAfterJump(from: first) else {
            throw DomainError.conflict(
                "A part of the recording is missing at this cut, so moving the cut would give the chunks wrong times.")
        }
        let margin = Int64((minChunkSeconds * Double(first.sampleRate)).rounded(.up))
        guard sample >= first.startSample + margin, sample <= second.endSample - margin else {
            throw DomainError.invalid("sample", "The cut must leave at least \(minChunkSeconds) s in each chunk.")
        }
        guard sample != second.startSample else {
            throw DomainError.invalid("sample", "The cut is already there; move it first.")
        }
    }
}
