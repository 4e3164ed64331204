import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import TableIO

/// What comes before and after a task's chunk. It is the same for gold tasks, and says nothing about answers.
struct ContextService: Sendable {
    let store: LabelStore

    /// The chunk of the request's task, and the neighbours that this member may hear or read.
    func context(for member: MemberContext) async throws -> (current: ChunkTask, before: ChunkTask?, after: ChunkTask?)
    {
        let context = try await store.sources.context(of: store.accessibleTask(of: member))
        guard Self.hasNeighbours(context) else { return (context.current, nil, nil) }
        // An expert may have discarded a chunk for its private details.
        let isVisible = { (neighbour: ChunkTask) in
            member.role.may(.results) || !(neighbour.isDiscarded || neighbour.isWithheld)
        }
        return (
            context.current, context.before.flatMap { isVisible($0) ? $0 : nil },
            context.after.flatMap { isVisible($0) ? $0 : nil }
        )
    }

    func recording(of chunk: ChunkID, for member: MemberContext) async throws -> AudioSpan {
        let (_, before, after) = try await context(for: member)
        guard let neighbour = [before, after].first(where: { $0?.chunk.id == chunk }), let span = neighbour?.audio
        else {
            throw DomainError.notFound("This recording is not next to the task, or no longer; load the task again.")
        }
        return span
    }

    private static func hasNeighbours(_ context: ChunkContext) -> Bool {
        switch context.current.chunk.content {
        case .audio: return !context.isMediaErased
        case .text(let span):
            // The rows of a table are unrelated to one another.
            let isTable = (try? TableFormat(path: context.source.filename)) != nil
            return context.isUpload && span.pair == nil && !isTable
        }
    }
}
