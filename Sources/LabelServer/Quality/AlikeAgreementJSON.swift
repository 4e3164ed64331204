import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// How often a person and a model agree with the other people. Both are measured alike, on the same tasks: one person's
/// answer is set aside, and that answer and the model's are each compared with the rest, without partial credit.
struct AlikeAgreementJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "AlikeAgreement"

    /// The number of tasks with a prediction and at least two answers that were not prefilled. At most 2,000.
    let tasks: Int
    /// How often a person agrees with another person.
    let person: QualityJSON.Estimate
    /// How often the model agrees with a person.
    let judge: QualityJSON.Estimate
    /// `judge` minus `person`. It is negative if a person does better.
    let difference: QualityJSON.Estimate

    /// Compares whole answers. Fails if people see each other's texts, and without a task to compare on.
    init?(of model: String, on answers: [BlindAnswers], in project: Project) {
        guard !project.form.showsDrafts else { return nil }
        let tasks = answers.compactMap { task in
            task.models[model].map { AlikeAgreement.Task(people: task.people, judge: $0) }
        }
        self.init(AlikeAgreement(tasks, question: project.question))
    }

    /// Compares the values for one question. Fails for a verified text or a question with `each`, and without a task to compare on.
    ///
    /// - Parameter units: For tasks that were drawn in groups, the group of each.
    init?(
        of model: String, on answers: [BlindAnswers], to question: QuestionSettings, of form: Form,
        units: [TaskID: Int] = [:]
    ) {
        guard question.each == nil, question.matching.match != .verify else { return nil }
        func value(_ key: String) -> String? { form.values(in: key)[question, 0] }
        let tasks = answers.compactMap { task in
            task.models[model].flatMap(value).map {
                AlikeAgreement.Task(people: task.people.compactMap(value), judge: $0, unit: units[task.task])
            }
        }
        self.init(AlikeAgreement(tasks, question: question.question))
    }

    private init?(_ agreement: AlikeAgreement?) {
        guard let agreement else { return nil }
        func estimate(_ own: AlikeAgreement.Estimate) -> QualityJSON.Estimate { .init(own.value, within: own.interval) }
        tasks = agreement.tasks
        person = estimate(agreement.person)
        judge = estimate(agreement.judge)
        difference = estimate(agreement.difference)
    }
}

extension QualityJSON {
    /// Adds each model's agreement with people, for whole answers and for each question of a form.
    func addingAgreement(on answers: [BlindAnswers], in project: Project) -> QualityJSON {
        var quality = self
        for (index, model) in models.enumerated() {
            quality.models[index].agreement = AlikeAgreementJSON(of: model.model, on: answers, in: project)
        }
        quality.questions = questions?.map { question in
            guard let settings = project.form[question: question.name] else { return question }
            var question = question
            for (index, model) in question.models.enumerated() {
                question.models[index].agreement = AlikeAgreementJSON(
                    of: model.model, on: answers, to: settings, of: project.form)
            }
            return question
        }
        return quality
    }
}
