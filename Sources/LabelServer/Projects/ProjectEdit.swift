import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The result of applying a JSON Merge Patch to a project's settings.
struct ProjectEdit {
    /// What a project of one kind says outside its form.
    private static let questionFields = [
        "kind", "question", "labels", "label_descriptions", "scale", "scale_ends", "match", "tolerance", "overlap",
        "similarity",
        "normalisation",
    ]
    private static let requiredFields = ["name", "policy"]
    /// The audit log holds no free text, so it only says that these changed.
    private static let freeTextFields = ["name", "question", "guidelines", "label_descriptions", "scale_ends", "form"]

    /// The project with the patch applied.
    let after: Project
    let wording: (before: QuestionWording, after: QuestionWording)
    /// The changed fields as JSON: `{"after":{…},"before":{…}}`.
    let auditDetail: String

    /// - Throws: `DomainError` that names an unknown or invalid field.
    init(of before: Project, wording: QuestionWording, by patch: JSONTree) throws {
        guard var changes = patch.members else { throw DomainError.bodyIsNotAnObject }
        let current = try Self.document(of: before, wording)
        var settings = current.members ?? [:]
        // A project of one kind shows the form that its kind implies. Changing that makes it a project with a form.
        if before.kind != .form {
            let isKept = changes["form"] == nil || changes["form"] == settings["form"]
            for field in isKept ? ["form"] : Self.questionFields {
                if changes[field] == settings[field] { changes[field] = nil }
                settings[field] = nil
            }
        }
        let (document, patch) = (JSONTree.object(settings), JSONTree.object(changes))
        try Self.check(patch, of: document)
        let merged = Self.droppingDescriptions(in: document, ofLabelsRemovedBy: patch).merged(with: patch)
        let body = Data(Self.settings(merged, before).json.utf8)
        let draft = try APIDecoder.decodeStrictly(ProjectDraft.self, from: body)
        let new = try draft.validated()
        guard [before.kind, .form].contains(new.kind) else { throw Self.changedKind }
        after = Project(new, in: before)
        self.wording = (wording, new.wording)
        var documents = [current.members ?? [:], try Self.document(of: after, new.wording).members ?? [:]]
        for index in 0..<2 where after.kind != .form { documents[index]["form"] = nil }
        auditDetail = try Self.difference(from: .object(documents[0]), to: .object(documents[1]))
    }

    /// The project's JSON without its read-only fields.
    private static func document(of project: Project, _ wording: QuestionWording) throws -> JSONTree {
        let settings = try JSONSchema(of: ProjectDraft.self).fields ?? [:]
        let json = try JSONTree(parsing: JSONEncoder.api.encode(ProjectJSON(project, wording: wording, for: .owner)))
        return .object((json.members ?? [:]).filter { settings[$0.key] != nil })
    }

    private static var changedKind: DomainError {
        .invalid("kind", "The kind of a project cannot be changed; create another project.")
    }

    private static func check(_ patch: JSONTree, of document: JSONTree) throws {
        guard let changes = patch.members else { throw DomainError.bodyIsNotAnObject }
        // The members of the descriptions are labels, not settings.
        if let unknown = document.unknownMember(of: .object(changes.filter { $0.key != "label_descriptions" })) {
            throw DomainError.invalid(
                unknown,
                "A project has no editable setting \"\(unknown.prefix(100))\"; see docs/api.md for the settings.")
        }
        if let kind = changes["kind"], kind != document.members?["kind"] {
            throw changedKind
        }
        for field in requiredFields where changes[field] == .null {
            throw DomainError.invalid(field, "A project's \(field) cannot be removed; set a new one instead.")
        }
    }

    private static func droppingDescriptions(in document: JSONTree, ofLabelsRemovedBy patch: JSONTree) -> JSONTree {
        guard case .array(let labels) = patch.members?["labels"], var members = document.members else {
            return document
        }
        let descriptions = members["label_descriptions"]?.members ?? [:]
        members["label_descriptions"] = .object(descriptions.filter { labels.contains(.string($0.key)) })
        return .object(members)
    }

    /// The document as a valid `ProjectDraft`. Every project reports a normalisation, but only those with text answers
    /// accept one.
    private static func settings(_ document: JSONTree, _ project: Project) -> JSONTree {
        var members = document.members ?? [:]
        if project.kind.answerShape != .text, members["normalisation"] == .array(normalisation(of: project)) {
            members["normalisation"] = nil
        }
        return .object(members)
    }

    private static func normalisation(of project: Project) -> [JSONTree] {
        project.policy.normalisation.names.map(JSONTree.string)
    }

    private static func difference(from old: JSONTree, to new: JSONTree) throws -> String {
        let (before, after) = (old.members ?? [:], new.members ?? [:])
        let changed = Set(before.keys).union(after.keys).filter { before[$0] != after[$0] }
        let parts = ["before": before, "after": after].mapValues { members in
            var members = members.filter { changed.contains($0.key) }
            for field in freeTextFields where members[field] != nil { members[field] = .string("(text)") }
            return JSONTree.object(members)
        }
        return String(decoding: try JSONEncoder.api.encode(parts), as: UTF8.self)
    }
}

extension Project {
    /// A copy of `project` with new settings.
    fileprivate init(_ new: NewProject, in project: Project) {
        self.init(
            id: project.id, name: new.name, kind: new.kind, guidelines: new.guidelines, labels: new.labels,
            scale: new.scale, policy: new.policy, chunking: new.chunking, dispatch: new.dispatch,
            adjudication: new.adjudication, gold: new.gold, createdAt: project.createdAt)
        form = new.form
    }

    /// Computed from the owner's view, so that it is the same for every role.
    func etag(with wording: QuestionWording) throws -> EntityTag {
        try EntityTag(of: ProjectJSON(self, wording: wording, for: .owner))
    }
}
