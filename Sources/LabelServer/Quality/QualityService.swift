import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Measures the reliability of a project's labels, annotators and models.
struct QualityService: Sendable {
    private static let pageSize = 10_000
    private static let tasksPerPage = 1_000
    /// A project with more answers or more tasks than this is sampled if the caller is in a hurry.
    private static let maxUnsampled = 5_000
    private static let predictionSample = (runs: 30, tasksPerRun: 100)

    let store: LabelStore
    private let cache = QualityCache<QualityJSON>(size: \.answerCount)

    /// The project's statistics, which may be cached, with the current user names and paused annotators.
    ///
    /// - Parameter allowsSample: Whether to measure a large project on a sample, whose size is bounded.
    /// - Complexity: O(*n*) for the *n* answers measured, with a fixed number of resamples for the intervals.
    func quality(of id: ProjectID, allowsSample: Bool) async throws -> QualityJSON {
        let project = try await store.projects.project(id)
        var quality: QualityJSON
        if allowsSample, try await store.statistics.hasMore(than: Self.maxUnsampled, tasksOrAnswersIn: id) {
            quality = try await measureSample(of: project)
        } else {
            let fingerprint = try await store.statistics.labelingFingerprint(of: id)
            quality = try await cache.quality(of: id, at: fingerprint, revision: project.hashValue) {
                try await measure(project)
            }
        }
        // A sole question about each turn or item is measured by element.
        if project.form.mainQuestion == nil, project.questions.count(where: \.isVoted) == 1,
            let own = quality.questions?.compactMap(\.agreement).first
        {
            quality.agreement = own
        }
        let names = try await store.accounts.userNames()
        let pauses = try await store.labeling.pauses(in: id)
        let reasons = Dictionary(uniqueKeysWithValues: pauses.map { ($0.annotator, $0.reason) })
        for (index, annotator) in quality.annotators.enumerated() {
            quality.annotators[index].name = names[annotator.id]
            quality.annotators[index].paused = reasons[annotator.id]
        }
        return quality
    }

    private func measureSample(of project: Project) async throws -> QualityJSON {
        async let predictions = store.statistics.sampledPredictions(
            in: project.id, runs: Self.predictionSample.runs, tasksPerRun: Self.predictionSample.tasksPerRun)
        let work = try await store.statistics.recentWork(in: project.id)
        var models: [String: ModelStatistics] = [:]
        var form = FormStatistics(project)
        Self.add(try await predictions, of: project, to: &models, &form)
        let gold = work.people.flatMap(\.latest).map(\.evaluated).filter { $0.isCorrect != nil }
        let questions = try await self.questions(
            form, adding: Set(work.votes.map(\.task) + gold.map(\.task)), of: project)
        let voted = models.isEmpty ? [] : Set(work.votes.map(\.task)).sorted().suffix(BlindAnswers.maxTasks)
        let answers = try await store.statistics.blindAnswers(to: Array(voted))
        return try await blocking { [models] in
            var quality = QualityJSON(
                ProjectVotes(project, sample: work), models: models)
            quality.questions = questions
            quality.sample = QualityJSON.Sample(
                tasks: Set(work.votes.map(\.task)).count,
                answersPerPerson: work.people.map(\.latest.count).max() ?? 0, people: work.peopleCount)
            return quality.addingAgreement(on: answers, in: project)
        }
    }

    private static func add(
        _ predictions: [EvaluatedPrediction], of project: Project, to models: inout [String: ModelStatistics],
        _ form: inout FormStatistics?
    ) {
        let (question, hasWords) = (project.question, project.hasWords)
        for prediction in predictions {
            models[prediction.model, default: ModelStatistics()].add(
                prediction, by: question, hasWords: hasWords)
            form?.add(prediction)
        }
    }

    private func measure(_ project: Project) async throws -> QualityJSON {
        var votes = ProjectVotes(project)
        var form = FormStatistics(project)
        var tasks: Set<TaskID> = []
        for annotator in try await store.statistics.annotators(in: project.id) {
            var cursor: AssignmentID?
            repeat {
                let answers = try await store.statistics.evaluatedAnswers(
                    in: project.id, by: annotator, after: cursor, limit: Self.pageSize)
                for answer in answers { votes.add(answer) }
                if form != nil { tasks.formUnion(answers.map(\.task)) }
                cursor = answers.count == Self.pageSize ? answers.last?.assignment : nil
            } while cursor != nil
        }
        let models = try await models(of: project, &form)
        var quality = try await blocking { [votes] in
            QualityJSON(votes, models: models)
        }
        quality.questions = try await questions(form, adding: tasks, of: project)
        guard !models.isEmpty else { return quality }
        let answers = try await store.statistics.latestBlindAnswers(in: project.id, onlyOfSample: false)
        return try await blocking { [quality] in quality.addingAgreement(on: answers, in: project) }
    }

    private func questions(
        _ form: FormStatistics?, adding tasks: Set<TaskID>, of project: Project
    ) async throws -> [QuestionQualityJSON]? {
        guard var form else { return nil }
        let ids = tasks.sorted()
        for start in stride(from: 0, to: ids.count, by: Self.tasksPerPage) {
            let page = try await store.statistics.votedTasks(
                Array(ids[start...].prefix(Self.tasksPerPage)), of: project)
            await withTaskExecutorPreference(WorkThreads.shared) { for task in page { form.add(task) } }
        }
        return try await blocking { [form] in form.questions }
    }

    private func models(of project: Project, _ form: inout FormStatistics?) async throws -> [String: ModelStatistics] {
        var models: [String: ModelStatistics] = [:]
        var cursor: ChunkID?
        repeat {
            let page = try await store.statistics.evaluatedPredictions(
                in: project.id, after: cursor, limit: Self.pageSize)
            Self.add(page.predictions, of: project, to: &models, &form)
            cursor = page.next
        } while cursor != nil
        return models
    }
}
