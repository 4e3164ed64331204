import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import Publishing
import QuorumCore
import ServiceRecords

/// Training a speech model on a project's recordings.
struct TrainingController: Controller {
    let tag = APITag.models
    let store: LabelStore
    let media: any MediaStore
    let fileSweep: ErasedFileSweep
    let trainings: TrainingService

    private let baseModel = QueryParameter.string("base_model")

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/training-plan", name: "get_training_plan",
            summary: "Find out whether a speech model can be trained, and how long that takes",
            access: .member(.curate, scopes: [.read]),
            query: [baseModel],
            response: .json(TrainingPlanJSON.self)
        ) { request, context in
            try await trainings.plan(for: store.projects.project(context.project), from: request[baseModel])
        }

        Endpoint(
            .post, "projects/:project/trainings", name: "start_training",
            summary: "Freeze a snapshot of the labels, and start a job that trains and tests Whisper on it",
            access: .member(.curate, scopes: [.manage]),
            body: .json(TrainingDraft.self),
            response: .json(TrainingJSON.self, status: .accepted)
        ) { _, context, draft in
            let project = try await store.projects.project(context.project)
            return try await json(of: [trainings.start(draft, in: project, by: context.user)], for: context)[0]
        }

        Endpoint(
            .get, "projects/:project/trainings", name: "list_trainings",
            summary: "List a project's trainings, newest first",
            access: .member(.curate, scopes: [.read]),
            response: .json([TrainingJSON].self, under: "trainings")
        ) { _, context in
            try await json(of: store.trainings.all(in: context.project), for: context)
        }

        Endpoint(
            .get, "projects/:project/trainings/:job", name: "get_training",
            summary: "Get a training's progress or result",
            access: .member(.curate, scopes: [.read]),
            response: .json(TrainingJSON.self)
        ) { _, context in
            try await json(of: [store.trainings.training(context.id("job"), in: context.project)], for: context)[0]
        }

        Endpoint(
            .get, "projects/:project/trainings/:job/model", name: "download_trained_model",
            summary: "Download a trained model as a zip archive, with instructions for other programs",
            access: .member(.curate, scopes: [.read]),
            response: .file("application/zip")
        ) { request, context in
            try await archive(of: store.trainings.training(context.id("job"), in: context.project)).response(
                to: request)
        }

        Endpoint(
            .delete, "projects/:project/trainings/:job/model", name: "delete_trained_model",
            summary: "Delete a trained model, and disconnect it if it is in use",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.trainings.deleteModel(
                of: context.id("job"), in: context.project, by: context.user.id, at: .now)
            try await fileSweep.run()
        }
    }

    /// A result quotes labels, which bars its reader from answering those tasks.
    private func json(of trainings: [Training], for member: MemberContext) async throws -> [TrainingJSON] {
        let versions = try await store.versions.all(of: member.project)
        let withVersions = trainings.map { training in (training.job, versions.first { $0.id == training.job.version })
        }
        let jobs = try await store.jobs.json(of: withVersions)
        let queue = try await store.trainings.queue()
        let described = try trainings.indices.map {
            try TrainingJSON(trainings[$0], job: jobs[$0], version: withVersions[$0].1, queue: queue)
        }
        let quoted = described.compactMap(\.result).flatMap { result in
            (result.improved + result.worsened).map(\.task) + result.runaways.map(\.task)
        }
        try await store.review.recordViewing(of: Set(quoted).sorted(), by: member.user.viewer)
        return described
    }

    private func archive(of training: Training) async throws -> ExportArchive {
        let files = try await trainings.models.files(of: training)
        guard let name = training.model, !files.isEmpty else {
            throw DomainError.notFound("This training has no model.")
        }
        let readme = ModelReadme(
            baseModel: training.settings.baseModel, language: try await trainings.models.language(of: training))
        return ExportArchive(
            name.replacing("/", with: "-"), members: files, under: MediaKey.model(of: training.job) + "/", in: media,
            adding: [ModelReadme.fileName: readme.text], as: .zip)
    }
}
