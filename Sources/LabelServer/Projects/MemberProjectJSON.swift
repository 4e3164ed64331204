import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The fields of `ProjectJSON`, plus the caller's role and permissions, and whether the project is archived.
struct MemberProjectJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Project"

    private let project: ProjectJSON
    /// The caller's role in the project.
    private let role: ProjectRole
    /// What that role may do.
    private let permissions: [Permission]
    /// When the project was archived, or null.
    private let archivedAt: Nullable<DateTime>

    init(_ project: Project, in store: LabelStore, role: ProjectRole, archivedAt: Timestamp? = nil) async throws {
        self.init(
            project, wording: try await store.projects.wording(of: project.id), role: role, archivedAt: archivedAt)
    }

    init(_ project: Project, wording: QuestionWording, role: ProjectRole, archivedAt: Timestamp? = nil) {
        self.project = ProjectJSON(project, wording: wording, for: role)
        self.role = role
        permissions = role.permissions
        self.archivedAt = Nullable(wrappedValue: archivedAt?.dateTime)
    }

    init(from decoder: any Decoder) throws {
        project = try ProjectJSON(from: decoder)
        let container = try decoder.container(keyedBy: Key.self)
        role = try container.decode(ProjectRole.self, forKey: .role)
        permissions = try container.decode([Permission].self, forKey: .permissions)
        archivedAt = try container.decode(Nullable<DateTime>.self, forKey: .archivedAt)
    }

    func encode(to encoder: any Encoder) throws {
        try project.encode(to: encoder)
        var container = encoder.container(keyedBy: Key.self)
        try container.encode(role, forKey: .role)
        try container.encode(permissions, forKey: .permissions)
        try container.encode(archivedAt, forKey: .archivedAt)
    }

    private enum Key: CodingKey {
        case role, permissions, archivedAt
    }
}
