internal import Consensus
internal import QuorumCore
internal import ServiceRecords

// A round is the questions that one person is asked about a task at one time. Each has its own assignment and its own
// answer, and the answers of one person never cover the same question. Only a form that has grown has several.

extension QuestionSet: ColumnValue, SQLConvertible {
    init?(sql: SQLValue) {
        guard case .integer(let bits) = sql else { return nil }
        self.init(rawValue: bits)
    }

    var sql: SQLValue { .integer(rawValue) }
}

extension TaskDeciding {
    func rounds(of task: TaskID, in project: Project, policy: QuorumPolicy) throws(StoreError) -> FormQuestion.Rounds {
        let begunAt: Timestamp? = try fetchFirst(
            "SELECT submitted_at FROM annotation WHERE task = $1 ORDER BY id LIMIT 1", task)
        var settled = try settledParts(of: [task], in: project.form)[task]
        if settled == nil { settled = try lastDecision(on: task).map { SettledPart($0, of: project.form) } }
        return try project.formQuestion.rounds(
            after: withPresentLabels(countedAnswers(to: task), in: project), begunAt: begunAt, settled: settled,
            policy: policy)
    }

    /// Stores what a task is asking, by which `Eligibility` finds its annotators. Nobody is asked for a comment alone.
    func setOpenQuestions(_ open: [QuestionSettings], of task: LockedTask, in form: Form) throws(StoreError) {
        let questions = form.set(of: open.filter(\.isVoted))
        guard questions != task.questions else { return }
        try run("UPDATE task SET questions = $2 WHERE id = $1", task.id, questions)
    }

    private func lastDecision(on task: TaskID) throws(StoreError) -> TaskVerdict.Label? {
        let row = try first(
            """
            SELECT label, answer_key FROM adjudication
            WHERE task = $1 AND action = 'decide' AND undone_at IS NULL ORDER BY id DESC LIMIT 1
            """, task)
        guard let (text, key) = try row?.decode(String.self, String.self) else { return nil }
        return TaskVerdict.Label(text: text, key: key, support: 0, votes: 0, method: ConsensusLabel.adjudicated)
    }
}

extension LabelingStore.Transaction {
    /// The questions for a new assignment of the task.
    func startRound(of task: LockedTask, for annotator: LockedAnnotator) throws(StoreError) -> QuestionSet {
        guard annotator.form.hasGrown else { return .originals }
        let project = try project(annotator.project)
        let open = try openQuestions(of: task, in: project)
        if !task.isGold { try setOpenQuestions(open, of: task, in: project.form) }
        let answered = try answeredQuestions(of: task.id, by: annotator.id)
        let round = project.form.set(of: open).subtracting(answered)
        // A change of the form may not have reached the task yet.
        return round.isEmpty ? task.questions.subtracting(answered) : round
    }

    /// The questions to show with an assignment: those of its round, and those that were added while it was held.
    func shownQuestions(of assignment: Assignment, in project: Project) throws(StoreError) -> [QuestionSettings] {
        guard let task = try lockTask(assignment.task, ""), task.secondLook != assignment.annotator else {
            return project.form.neededQuestions(after: nil)
        }
        let (round, servedAt) = try one("SELECT questions, created_at FROM assignment WHERE id = $1", assignment.id)
            .decode(QuestionSet.self, Timestamp.self)
        var added = project.form.set(of: project.questions.filter { $0.addedAt ?? servedAt > servedAt })
        if !added.isEmpty { added.formIntersection(project.form.set(of: try openQuestions(of: task, in: project))) }
        return try unanswered(round.union(added), of: task.id, by: assignment.annotator, in: project.form)
    }

    /// Validates an answer by the form as it was served.
    func canonicalAnswer(_ answer: String, to locked: LockedAssignment, in project: Project) throws(StoreError)
        -> String
    {
        var served = project
        for (index, question) in project.questions.enumerated() {
            guard let restoredAt = question.restoredAt,
                try exists(
                    "SELECT 1 FROM assignment WHERE id = $1 AND created_at < $2", locked.assignment.id, restoredAt)
            else { continue }
            served.form.questions[index].isRetired = true
        }
        return try canonicalAnswer(
            inPresentForm(answer, to: locked, in: project), to: locked.task.id, in: served,
            asked: requiredQuestions(of: locked, in: served))
    }

    /// The names of the questions that an answer to the assignment must have, or nil for all.
    func requiredQuestions(of locked: LockedAssignment, in project: Project) throws(StoreError) -> Set<String>? {
        let form = project.form
        guard form.hasGrown else { return nil }
        guard locked.state != .answered else { return [] }
        let author = locked.assignment.annotator
        let required =
            try locked.isSecondLook
            ? form.questions(in: [.originals, locked.questions, answeredQuestions(of: locked.task.id, by: author)])
            : unanswered(locked.questions, of: locked.task.id, by: author, in: form)
        return Set(required.filter { !$0.isRetired }.map(\.name))
    }

    /// Those of the questions that are still asked, and that the person has not answered.
    func unanswered(_ questions: QuestionSet, of task: TaskID, by person: UserID, in form: Form) throws(StoreError)
        -> [QuestionSettings]
    {
        try form.questions(in: questions.subtracting(answeredQuestions(of: task, by: person))).filter { !$0.isRetired }
    }

    /// Whether the person would be asked all that a new task asks.
    func asksEverything(_ task: LockedTask, of annotator: LockedAnnotator) throws(StoreError) -> Bool {
        let form = annotator.form
        let open = form.set(of: try openQuestions(of: task, in: project(annotator.project)))
        return try unanswered(open, of: task.id, by: annotator.id, in: form) == form.neededQuestions(after: nil)
    }

    /// An answer without the questions that its author has answered in other rounds.
    ///
    /// - Returns: nil if nothing of the assignment's round is left.
    func ownPart(of answer: String, to locked: LockedAssignment, in form: Form) throws(StoreError) -> String? {
        guard form.hasGrown else { return answer }
        let others = try answeredQuestions(
            of: locked.task.id, by: locked.assignment.annotator, besides: locked.assignment.id)
        // Gold is graded as a whole.
        guard others.isEmpty || !locked.task.isGold,
            !form.set(coveredBy: answer).subtracting(others).isDisjoint(with: locked.questions)
        else { return nil }
        return FormAnswer(answer).without(form.questions(in: others)).json
    }

    /// A person's answers to a task, oldest first.
    func answers(to task: TaskID, by person: UserID) throws(StoreError) -> [(
        assignment: AssignmentID, annotation: Annotation
    )] {
        try all(
            "SELECT a.assignment, \(Annotation.columns) FROM annotation a WHERE a.task = $1 AND a.annotator = $2 ORDER BY a.id",
            task, person
        ).decodeAll(AssignmentID.self, Annotation.self)
    }

    private func openQuestions(of task: LockedTask, in project: Project) throws(StoreError) -> [QuestionSettings] {
        guard !task.isGold else { return project.form.neededQuestions(after: nil) }
        return try rounds(
            of: task.id, in: project, policy: project.policy.allowing(task.maxAnswers, extraAgree: task.extraAgree)
        ).open
    }

    private func answeredQuestions(of task: TaskID, by person: UserID, besides assignment: AssignmentID? = nil)
        throws(StoreError) -> QuestionSet
    {
        let sets: [QuestionSet] = try fetchAll(
            "SELECT questions FROM annotation WHERE task = $1 AND annotator = $2 AND assignment <> $3", task, person,
            assignment?.value ?? 0)
        return QuestionSet(sets)
    }
}
