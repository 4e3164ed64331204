import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Decisions that some tasks share a split.
struct SplitTieController: Controller {
    let tag = APITag.versions
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/split-ties", name: "list_split_ties",
            summary: "List the decisions that keep tasks in one split",
            access: .member(.results, scopes: [.read]),
            response: .json([SplitTieJSON].self, under: "ties")
        ) { _, context in
            try await store.versions.splitTies(in: context.project).map(SplitTieJSON.init)
        }

        Endpoint(
            .post, "projects/:project/split-ties", name: "create_split_tie",
            summary: "Keep sets of tasks in one split, from the next version on",
            access: .member(.curate, scopes: [.manage]),
            body: .json(SplitTieDraft.self),
            response: .json(SplitTieJSON.self, status: .created)
        ) { _, context, draft in
            SplitTieJSON(
                try await store.versions.tie(
                    draft.validatedSets(), for: draft.validatedFinding(), in: context.project, by: context.user.id,
                    at: .now))
        }

        Endpoint(
            .delete, "projects/:project/split-ties/:tie", name: "delete_split_tie",
            summary: "Stop keeping tasks in one split",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.versions.untie(context.id("tie"), in: context.project, by: context.user.id, at: .now)
        }
    }
}

struct SplitTieDraft: Decodable, Sendable {
    private static let maxTasks = 2000
    private static let maxFindingLength = 64

    /// Lists of tasks. Those of one list get the same split.
    let sets: [[TaskID]]
    /// The finding that this repairs, such as `v1/leakage.audio`.
    let finding: String?

    fileprivate func validatedSets() throws -> [Set<TaskID>] {
        guard sets.joined().count <= Self.maxTasks else {
            throw DomainError.invalid("sets", "A tie has at most \(Self.maxTasks) tasks; make several.")
        }
        let distinct = sets.map { Set($0) }
        guard !distinct.isEmpty, distinct.allSatisfy({ $0.count > 1 }) else {
            throw DomainError.invalid("sets", "Give at least one set, each with two or more different tasks.")
        }
        return distinct
    }

    fileprivate func validatedFinding() throws -> String? {
        guard let finding else { return nil }
        guard finding.count <= Self.maxFindingLength, finding.wholeMatch(of: #/v[0-9]+/[a-z]+\.[a-z_]+/#) != nil else {
            throw DomainError.invalid("finding", "Name the finding by its version and check, as in v1/leakage.audio.")
        }
        return finding
    }
}

/// A decision that some tasks share a split in every later version.
struct SplitTieJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SplitTie"

    /// The tie's ID.
    let id: SplitTie.ID
    /// The finding that it repairs, such as `v1/leakage.audio`.
    @Nullable var finding: String?
    /// The number of its tasks.
    let tasks: Int
    /// When it was decided.
    let createdAt: DateTime

    init(_ tie: SplitTie) {
        id = tie.id
        finding = tie.finding
        tasks = tie.tasks
        createdAt = tie.createdAt.dateTime
    }
}
