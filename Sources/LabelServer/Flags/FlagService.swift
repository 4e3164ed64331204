import LabelServices
import LabelStore
import QuorumCore

/// Flags and questions about tasks, and who may read and answer them.
struct FlagService: Sendable {
    static let maxCommentLength = 2_000

    let store: LabelStore

    func flag(
        _ task: TaskID, as reason: TaskFlag.Reason, note: String?, by member: MemberContext
    ) async throws -> TaskFlag {
        try await store.requireAccess(to: task, for: member.user, as: member.role)
        let note = try FieldRules.trimmed(FieldRules.text(note ?? "", field: "note", maxLength: Self.maxCommentLength))
        if note.isEmpty, reason == .question || reason == .other {
            throw DomainError.invalid("note", "The note is empty; say what the matter is.")
        }
        return try await store.labeling.flag(
            task, as: reason, note: note.isEmpty ? nil : note, in: member.project, by: member.user.id, at: .now)
    }

    /// Experts can list everybody's flags, and others only their own.
    func flags(
        isResolved: Bool?, onlyOwn: Bool, before: Int64, limit: Int, for member: MemberContext
    ) async throws -> [TaskFlag] {
        let author = onlyOwn || !member.role.may(.adjudicate) ? member.user.id : nil
        return try await store.labeling.flags(
            in: member.project, by: author, isResolved: isResolved, before: before, limit: limit)
    }

    func comment(_ text: String, on id: FlagID, isShared: Bool, by member: MemberContext) async throws -> TaskFlag {
        let isExpert = member.role.may(.adjudicate)
        guard try await store.labeling.flag(id, in: member.project).author == member.user.id || isExpert else {
            throw DomainError.notFound("There is no flag \(id).")
        }
        if isShared, !isExpert {
            throw DomainError.invalid("shared", "Only reviewers and managers can share a comment with everybody.")
        }
        let text = try FieldRules.trimmed(FieldRules.text(text, field: "text", maxLength: Self.maxCommentLength))
        guard !text.isEmpty else { throw DomainError.invalid("text", "The comment is empty; write one.") }
        return try await store.labeling.comment(
            text, on: id, isShared: isShared, in: member.project, by: member.user.id, at: .now)
    }

    func setFlag(_ id: FlagID, isResolved: Bool, by member: MemberContext) async throws -> TaskFlag {
        try await store.labeling.setFlag(id, isResolved: isResolved, in: member.project, by: member.user.id, at: .now)
    }

    func sharedComments(on task: TaskID, for member: MemberContext) async throws -> [TaskFlag.Comment] {
        try await store.requireAccess(to: task, for: member.user, as: member.role)
        return try await store.labeling.sharedComments(on: task)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }
}
