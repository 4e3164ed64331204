internal import Consensus
package import QuorumCore
package import ServiceRecords

/// All label names that a project knows: those that can be chosen, and those that once could.
///
/// Those of a form have their qualified names, such as `safe/yes`.
package struct ProjectLabels: Sendable, Hashable {
    /// The labels that can be chosen, in order.
    package internal(set) var current: [String] = []
    /// The labels that are only valid in existing answers, with when they were retired.
    package internal(set) var retired: [String: Timestamp] = [:]
    /// The present name of each label that was renamed or merged.
    package internal(set) var successors: [String: String] = [:]

    /// The current labels in order, then the retired ones by name.
    package var all: [String] { current + retired.keys.sorted() }

    /// Whether all labels of a stored answer can still be chosen.
    func areCurrent(in answer: String, of question: any Question) -> Bool {
        question.labels(in: answer).allSatisfy(current.contains)
    }

    /// Validates an answer and returns its stored form, with former names replaced by the present ones.
    ///
    /// - Parameters:
    ///   - project: With the `current` labels. Setting a thousand of them for each answer would slow an import down.
    ///   - allowedRetired: The retired labels that the answer may use.
    func canonical(
        _ answer: String, in context: AnswerContext, in project: Project, allowing allowedRetired: some Sequence<String>
    ) throws(AnswerError) -> String {
        let renamed = project.question.replacingLabels(in: answer, by: successors)
        // Only the retired labels that the answer uses are added, because error messages list the valid labels.
        let used = retired.isEmpty ? [] : project.question.labels(in: renamed)
        let added = used.isEmpty ? [] : allowedRetired.filter(used.contains)
        return try (added.isEmpty ? project : project.withLabels(current + added)).question.canonical(
            renamed, in: context)
    }
}

extension ProjectStore {
    /// Returns a project whose labels include the former ones, for reading files that may still use them.
    package func includingFormerLabels(_ project: Project) async throws(StoreError) -> Project {
        let labels = try await read { (db) throws(StoreError) in try db.projectLabels(of: project.id) }
        return project.withLabels(labels.all + labels.successors.keys.sorted())
    }
}

extension ProjectReading {
    func projectLabels(of project: ProjectID) throws(StoreError) -> ProjectLabels {
        var labels = ProjectLabels()
        // One statement, so that a concurrent change is seen whole or not at all.
        for row in try all(
            """
            SELECT ordinal, label, CAST(NULL AS TEXT), CAST(NULL AS \(dialect.integer)) FROM project_label WHERE project = $1
            UNION ALL SELECT -2, form, NULL, NULL FROM project WHERE id = $1 AND form IS NOT NULL
            UNION ALL SELECT -1, label, successor, since FROM former_label WHERE project = $1 ORDER BY 1
            """, project)
        {
            let (ordinal, label, successor, since) = try row.decode(
                Int.self, String.self, String?.self, Timestamp?.self)
            if ordinal == -2 {
                labels.current = try Form.stored(label)?.labels ?? []
            } else if let successor {
                labels.successors[label] = successor
            } else if let since {
                labels.retired[label] = since
            } else {
                labels.current.append(label)
            }
        }
        return labels
    }
}

extension TaskDeciding {
    /// Gives answers the names that a form's conditions already use while a change of labels is being applied.
    func withPresentLabels(_ answers: [KeyedAnswer], in project: Project) throws(StoreError) -> [KeyedAnswer] {
        guard project.questions.contains(where: { !$0.when.isEmpty }), !answers.isEmpty,
            try isRelabeling(project.id)
        else { return answers }
        let successors = try projectLabels(of: project.id).successors
        return answers.map { given -> KeyedAnswer in
            let answer = project.question.replacingLabels(in: given.answer, by: successors)
            return (answer, project.key(of: answer))
        }
    }

    /// Validates an answer that may use former labels. A retired label is valid only for a task that was served before
    /// it was retired: the answer was on its way, or an expert chose among the task's answers.
    func canonicalAnswer(
        withFormerLabels answer: String, in context: AnswerContext, to task: TaskID, in project: Project
    ) throws(StoreError) -> String {
        let labels = try projectLabels(of: project.id)
        let firstServed: Timestamp? = try fetchOne("SELECT MIN(created_at) FROM assignment WHERE task = $1", task)
        let allowed = labels.retired.filter { _, since in firstServed.map { $0 <= since } ?? false }
        do {
            return try labels.canonical(
                answer, in: context, in: project.withLabels(labels.current), allowing: allowed.keys)
        } catch {
            throw StoreError(.invalid, error.reason, field: error.field)
        }
    }
}

extension Project {
    func withLabels(_ labels: [String]) -> Project {
        var project = self
        project.form = form.withLabels(labels)
        return project
    }
}
