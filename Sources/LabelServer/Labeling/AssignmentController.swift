import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Taking and answering tasks. These endpoints never reveal one annotator's answers to another.
struct AssignmentController: Controller {
    let tag = APITag.labeling
    let labeling: LabelingStore
    /// How long an annotator keeps a task without a heartbeat.
    let lease: Duration

    /// How many tasks to lease. A client that takes several can prefetch them and work offline.
    private let take = QueryParameter.integer("take", in: 1...ServeOptions.maxTasks, default: 1)
    /// The captioned file whose tasks to lease. It passes over gold tasks, so only those who may see them can name it.
    private let captions = QueryParameter.optionalInteger("captions", in: 1...Int.max)

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/assignments", name: "take_task",
            summary: "Lease the next task to answer",
            access: .member(.label, scopes: [.annotate]),
            query: [take, captions],
            response: .jsonOrNoContent(ServedJSON.self)
        ) { request, context in
            let count = try request[take]
            let file = try request[captions].map { JobID(Int64($0)) }
            guard file == nil || context.role.may(.curate) else {
                throw DomainError.roleNeeded(among: Permission.curate.roleNames)
            }
            let options = ServeOptions(lease: lease, taskCount: count, captions: file)
            let served = try await labeling.serve(project: context.project, to: context.user.id, options, at: .now)
            return ServedJSON(served, requested: count)
        }

        Endpoint(
            .post, "assignments/:assignment/annotation", name: "submit_answer",
            summary: "Submit an answer",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            body: .json(AnswerInput.self),
            response: .json(SubmissionJSON.self, status: .created)
        ) { _, context, input in
            let (answer, count) = (try validated(input.answer), input.take ?? 0)
            guard (0...ServeOptions.maxTasks).contains(count) else {
                throw DomainError.invalid(
                    "take", "The field \"take\" is \(count); ask for 0 to \(ServeOptions.maxTasks) tasks.")
            }
            let submission = try await labeling.submit(
                context.id("assignment"), task: input.task, by: context.user.id, answer: answer,
                isSwapped: input.swapped ?? false,
                serving: count == 0 ? nil : ServeOptions(lease: lease, taskCount: count), at: .now)
            return SubmissionJSON(submission, for: context.role, requested: count)
        }

        Endpoint(
            .put, "assignments/:assignment/annotation", name: "correct_answer",
            summary: "Correct your answer",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            body: .json(CorrectionInput.self),
            response: .json(SubmissionJSON.Annotation.self, under: "annotation")
        ) { _, context, input in
            let annotation = try await labeling.correctAnswer(
                to: context.id("assignment"), task: input.task, by: context.user.id, answer: validated(input.answer),
                isSwapped: input.swapped ?? false, at: .now)
            return SubmissionJSON.Annotation(id: annotation.id)
        }

        Endpoint(
            .delete, "assignments/:assignment/annotation", name: "withdraw_answer",
            summary: "Withdraw your answer and lease its task again",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            response: .noContent
        ) { _, context in
            try await labeling.withdrawAnswer(to: context.id("assignment"), by: context.user.id, lease: lease, at: .now)
        }

        Endpoint(
            .post, "projects/:project/assignments/release", name: "release_tasks",
            summary: "End your leases without skipping their tasks",
            access: .member(.label, scopes: [.annotate]),
            body: .json(ReleaseInput.self),
            response: .noContent
        ) { _, context, input in
            try await labeling.releaseLeases(
                of: context.user.id, in: context.project, keeping: Set(input.keep), at: .now)
        }

        Endpoint(
            .post, "assignments/:assignment/heartbeat", name: "renew_lease",
            summary: "Renew the lease on a task",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            response: .json(AssignmentJSON.self, under: "assignment")
        ) { _, context in
            AssignmentJSON(
                try await labeling.renew(context.id("assignment"), by: context.user.id, lease: lease, at: .now))
        }

        Endpoint(
            .post, "assignments/:assignment/suggestion", name: "claim_suggestion",
            summary: "Get the suggestion that a model has written since the task was leased",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            response: .json(LateSuggestionJSON.self)
        ) { _, context in
            LateSuggestionJSON(try await labeling.claimSuggestion(for: context.id("assignment"), by: context.user.id))
        }

        Endpoint(
            .post, "assignments/:assignment/drafts", name: "commit_answers",
            summary: "Fix the answers to the blind questions, and get the texts to verify",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            body: .json(CommitmentInput.self),
            response: .json(DraftsJSON.self)
        ) { _, context, input in
            let (drafts, task, form) = try await labeling.commit(
                validated(input.answer), to: context.id("assignment"), by: context.user.id, at: .now)
            return DraftsJSON(drafts, of: form, in: task, for: context.user.id)
        }

        Endpoint(
            .delete, "assignments/:assignment", name: "skip_task",
            summary: "Skip a task",
            access: .member(.label, via: .assignment, scopes: [.annotate]),
            response: .noContent
        ) { _, context in
            try await labeling.skip(context.id("assignment"), by: context.user.id, at: .now)
        }
    }

    private func validated(_ answer: AnswerText) throws -> String {
        let answer = try FieldRules.text(answer.text, field: "answer", maxLength: APIDecoder.maxBodyBytes)
        guard !FieldRules.trimmed(answer).isEmpty else {
            throw DomainError.invalid(
                "answer", "The answer is empty; write one, or skip the task. If nobody speaks, write [silence].")
        }
        return answer
    }
}

private struct AnswerInput: Decodable, ConstrainedSchema {
    static let constraints: [String: JSONSchema] = ["take": .range(0...ServeOptions.maxTasks)]

    /// The answer, in the shape that the project's `answer_shape` names.
    let answer: AnswerText
    /// The task that the answer is for. If the assignment is for another one, the answer is refused.
    let task: TaskID?
    /// How many tasks to lease next. The default is none.
    let take: Int?
    /// Whether a comparison was shown with `b` first. The default is false.
    let swapped: Bool?
}

private struct CorrectionInput: Decodable {
    /// The answer that replaces the earlier one.
    let answer: AnswerText
    /// The task that the answer is for. If the assignment is for another one, the answer is refused.
    let task: TaskID?
    /// Whether a comparison was shown with `b` first. The default is false.
    let swapped: Bool?
}

private struct ReleaseInput: Decodable {
    /// The assignments whose leases go on.
    let keep: [AssignmentID]
}

private struct CommitmentInput: Decodable {
    /// The answer so far. Comments and texts to verify may be missing, and are ignored.
    let answer: AnswerText
}
