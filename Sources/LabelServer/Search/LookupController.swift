import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// "Is this in the data?": copies of a text or a recording among a project's tasks.
struct LookupController: Controller {
    let tag = APITag.labeling
    let lookups: LookupService

    private let filters = TaskFilterParameters()

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/lookups/text", name: "look_up_text",
            summary: "Find the tasks that contain a text or a near copy, with their versions and splits",
            access: .member(.results, scopes: [.read]),
            query: filters.all,
            body: .json(TextLookupDraft.self),
            response: .json(LookupJSON.self)
        ) { request, context, draft in
            try await json(lookups.find(text: draft.text, among: filters.filter(of: request), for: context))
        }

        Endpoint(
            .post, "projects/:project/lookups/recording", name: "look_up_recording",
            summary: "Find the tasks that contain a recording or a part of it, with their versions and splits",
            access: .member(.results, scopes: [.read]),
            query: filters.all,
            body: .bytes(),
            response: .json(LookupJSON.self)
        ) { request, context, bytes in
            try await json(lookups.find(recording: bytes, among: filters.filter(of: request), for: context))
        }
    }

    private func json(_ result: LookupService.Result) async throws -> LookupJSON {
        LookupJSON(result, names: try await lookups.search.store.accounts.userNames())
    }
}

private struct TextLookupDraft: Decodable, Sendable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["text": .nonEmptyString]

    /// The text to look for.
    let text: String
}

private struct LookupJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Lookup"

    struct Placement: Codable, Sendable {
        /// The version's name.
        let version: String
        /// The task's split in it.
        let split: Split
    }

    struct Match: Codable, Sendable {
        let task: TaskRowJSON
        /// From 0 to 1: the Jaccard index of two texts, or the share of equal bits in two fingerprints.
        let similarity: Double
        /// The share of the text that the task contains. null for a recording.
        @Nullable var containment: Double?
        /// The versions that contain the task.
        let versions: [Placement]
    }

    /// The similar tasks, the best first.
    let matches: [Match]
    /// Whether there are more matches than those listed.
    let more: Bool
    /// The number of texts or recordings that were compared.
    let compared: Int
    /// The number of recordings that could not be read, and so were not compared.
    let unreadable: Int

    init(_ result: LookupService.Result, names: UserNames) {
        let tasks = Dictionary(uniqueKeysWithValues: result.tasks.map { ($0.detail.task.id, $0) })
        matches = result.output.matches.compactMap { match in
            guard let task = tasks[match.task] else { return nil }
            return Match(
                task: TaskRowJSON(task, of: result.form, names: names), similarity: match.similarity,
                containment: match.containment,
                versions: result.placements[match.task, default: []].map {
                    Placement(version: $0.version, split: $0.split)
                })
        }
        more = result.output.more
        compared = result.output.compared
        unreadable = result.output.unreadable
    }
}
