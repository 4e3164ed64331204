internal import Consensus
package import QuorumCore
package import ServiceRecords

/// A project's labels, and how often each is used.
package struct LabelUsage: Sendable, Hashable {
    package let labels: ProjectLabels
    /// The number of answers to settled tasks with each label. Unused labels are omitted.
    package let answers: [String: Int]
    /// The number of settled tasks with each label.
    package let tasks: [String: Int]
    /// Whether the counts come from a sample of a large project.
    package let isEstimate: Bool
    /// Whether a rename or a merge is still being applied to the stored answers.
    package let isRelabeling: Bool
}

/// What a change to the labels would touch.
package struct LabelChangePreview: Sendable, Hashable {
    package fileprivate(set) var answers = 0
    /// The labels of settled tasks.
    package fileprivate(set) var labels = 0
    package fileprivate(set) var predictions = 0
    package fileprivate(set) var gold = 0
    /// The open or contested tasks that would settle.
    package fileprivate(set) var settling = 0
    /// The settled tasks whose votes would give another label than the merged one.
    package fileprivate(set) var overturned = 0
    /// Whether the counts come from a sample of a large project.
    package fileprivate(set) var isEstimate = false
}

extension ProjectStore {
    /// - Complexity: Reads the answers of at most `TaskSample.maxTasks` tasks.
    package func labelUsage(in id: ProjectID) async throws(StoreError) -> LabelUsage {
        try await read { (db) throws(StoreError) in
            let project = try db.project(id)
            let sample = try db.taskSample(of: id)
            func usage(in column: AnswerColumn) throws(StoreError) -> [String: Int] {
                var usage: [String: Int] = [:]
                for range in project.questions.contains(where: \.kind.hasLabels) ? sample.ranges : [] {
                    for (answer, count) in try db.counts(of: column, in: range) {
                        for label in project.question.labels(in: answer) { usage[label, default: 0] += count }
                    }
                }
                return usage.mapValues(sample.estimate)
            }
            return try LabelUsage(
                labels: db.projectLabels(of: id), answers: usage(in: .answers), tasks: usage(in: .labels),
                isEstimate: !sample.isComplete, isRelabeling: db.isRelabeling(id))
        }
    }

    /// Validates a change to the labels and counts what it would touch, without changing anything.
    ///
    /// - Complexity: Reads the answers of at most `TaskSample.maxTasks` tasks.
    package func preview(
        _ change: LabelChange, to question: String? = nil, in id: ProjectID, at: Timestamp
    ) async throws(StoreError) -> LabelChangePreview {
        try await read { (db) throws(StoreError) in
            let project = try db.project(id)
            try db.requireNoRelabeling(in: id)
            let plan = try PlannedLabelChange(change, to: question, of: project, from: db.projectLabels(of: id), at: at)
            var preview = LabelChangePreview()
            guard !change.subjects.isEmpty else { return preview }
            let sample = try db.taskSample(of: id)
            for range in sample.ranges { try db.count(plan, in: range, of: plan.project, into: &preview) }
            for count in [\LabelChangePreview.answers, \.labels, \.predictions, \.gold, \.settling, \.overturned] {
                preview[keyPath: count] = sample.estimate(preview[keyPath: count])
            }
            preview.isEstimate = !sample.isComplete
            return preview
        }
    }
}

extension ProjectStore.Transaction {
    fileprivate func count(
        _ change: PlannedLabelChange, in range: TaskRange, of project: Project, into preview: inout LabelChangePreview
    ) throws(StoreError) {
        let (question, subjects) = (project.question, change.subjects)
        var tasks: Set<TaskID> = []
        func count(_ column: AnswerColumn) throws(StoreError) -> Int {
            let touched = try rows(of: column, in: range).filter {
                !question.labels(in: $0.key).isDisjoint(with: subjects)
            }
            if column != .predictions { tasks.formUnion(touched.values.flatMap(\.tasks)) }
            return touched.values.reduce(0) { $0 + $1.ids.count }
        }
        preview.answers += try count(.answers)
        preview.labels += try count(.labels)
        preview.predictions += try count(.predictions)
        preview.gold += try count(.gold)
        guard change.merges else { return }
        _ = try count(.decisions)
        for outcome in try mergeOutcomes(of: tasks.sorted(), in: project, successors: change.successors) {
            guard let label = outcome.label else { continue }
            if let previous = outcome.previousLabel {
                if previous != label.text { preview.overturned += 1 }
            } else {
                preview.settling += 1
            }
        }
    }
}
