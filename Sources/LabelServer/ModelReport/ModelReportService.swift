import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Measures what a project's models cost and save.
struct ModelReportService: Sendable {
    private static let pageSize = 2_000
    /// A project with more answers or more tasks than this is sampled or cached.
    private static let maxUnsampled = 5_000
    private static let sample = (runs: 40, tasksPerRun: 50)

    let store: LabelStore
    let figures: FigureService
    private let cache = QualityCache<ModelReportJSON>(size: \.tasks)

    /// - Parameter allowsSample: Whether to measure a large project on a sample, whose size is bounded.
    /// - Complexity: O(*n* log *n*) for the *n* tasks and answers measured, in bounded memory.
    func report(of id: ProjectID, allowsSample: Bool) async throws -> ModelReportJSON {
        let project = try await store.projects.project(id)
        var report: ModelReportJSON
        if try await !store.statistics.hasMore(than: Self.maxUnsampled, tasksOrAnswersIn: id) {
            report = try await measure(project)
        } else if allowsSample {
            report = try await measureSample(of: project)
        } else {
            let fingerprint = try await store.statistics.labelingFingerprint(of: id)
            let revision = try await store.statistics.modelRevision(in: id)
            report = try await cache.quality(of: id, at: fingerprint, revision: revision) { try await measure(project) }
        }
        let costs = try await store.statistics.modelCosts(in: id)
        for index in report.models.indices {
            guard let runs = costs[report.models[index].model], runs.predictions > 0 else { continue }
            // Refunded estimates leave rounding errors.
            report.models[index].costPerTask = max(0, (runs.cost * 1e9).rounded() / 1e9) / Double(runs.predictions)
        }
        return report
    }

    private func measure(_ project: Project) async throws -> ModelReportJSON {
        var savings = ProjectSavings(project)
        var cursor: ChunkID?
        repeat {
            let page = try await store.statistics.predictedTasks(in: project.id, after: cursor, limit: Self.pageSize)
            savings = try await Self.adding(page.tasks, to: savings)
            cursor = page.next
        } while cursor != nil
        var report = try await report(savings, of: project, isSample: false)
        let questions = try await figures.figures(of: report.models.map(\.model), in: project)
        for index in report.models.indices { report.models[index].questions = questions[index] }
        return report
    }

    private func measureSample(of project: Project) async throws -> ModelReportJSON {
        let tasks = try await store.statistics.sample(of: project.id, runs: Self.sample.runs) {
            (cursor) throws(StoreError) in
            try await store.statistics.predictedTasks(in: project.id, after: cursor, limit: Self.sample.tasksPerRun)
        }
        let savings = try await Self.adding(tasks, to: ProjectSavings(project))
        return try await report(savings, of: project, isSample: true)
    }

    /// - Parameter isSample: Whether `savings` covers only some tasks. The random sample is always measured whole.
    private func report(_ savings: ProjectSavings, of project: Project, isSample: Bool) async throws -> ModelReportJSON
    {
        let sample = try await store.models.labeledSample(of: project.id)
        var measured: [String: ModelOnSample] = [:]
        if let sample {
            for model in savings.latestModels {
                let predictions = try await store.models.samplePredictions(by: model, in: project)
                measured[model] = try await blocking { ModelOnSample(predictions, on: sample, in: project) }
            }
        }
        return try await blocking { [measured] in
            ModelReportJSON(savings, isSample: isSample, measured: measured)
        }
    }

    private static func adding(_ tasks: [PredictedTask], to savings: ProjectSavings) async throws -> ProjectSavings {
        try await blocking {
            var savings = savings
            for task in tasks { savings.add(task) }
            return savings
        }
    }
}
