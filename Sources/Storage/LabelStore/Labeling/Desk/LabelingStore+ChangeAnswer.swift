internal import Consensus
package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Takes back the annotator's answer, so that they can answer the task again. Does nothing if there is no answer.
    ///
    /// - Throws: `.taskClosed` if the answer can no longer be changed.
    package func withdrawAnswer(
        to id: AssignmentID, by annotator: UserID, lease: Duration, at: Timestamp
    ) async throws(StoreError) {
        try await write { (db) throws(StoreError) in
            let author = try db.lockAnnotator(annotator, ofAssignment: id)
            try author.requireAtWork()
            let locked = try db.lockAssignment(id, of: annotator)
            let project = try db.project(locked.task.project)
            try db.convertPendingAnswers(to: [locked.task.id], in: project)
            guard locked.state != .live, let annotation = try db.annotation(of: id) else { return }
            // The task is offered again for a second look.
            guard locked.state == .answered else { throw StoreError.unchangeable }
            if let second = try db.secondAnswer(to: locked.task, by: annotator) {
                return try db.withdraw(second, to: locked, in: project, until: at.advanced(by: lease), at: at)
            }
            switch try db.allowedChange(of: annotation, to: locked.task, by: author, in: project, at: at) {
            case .nothing: throw StoreError.unchangeable
            case .correction: throw StoreError.onlyCorrectable
            case .correctionOrWithdrawal: break
            }
            try db.retract(
                annotation, of: locked, as: .withdrawn, in: project, by: annotator, until: at.advanced(by: lease),
                at: at)
        }
    }

    /// Replaces the annotator's answer and decides the task again. Sending the same correction twice changes nothing.
    ///
    /// The correction keeps the time of the first answer, so that it neither counts as more work nor extends the
    /// period for undoing it.
    ///
    /// - Throws: `.taskClosed` if the answer can no longer be changed, or `.conflict` if there is none. The correction
    ///   is then kept as a late answer.
    package func correctAnswer(
        to id: AssignmentID, task: TaskID? = nil, by annotator: UserID, answer: String, isSwapped: Bool, at: Timestamp
    ) async throws(StoreError) -> Annotation {
        try await keepingLateAnswer(answer, to: id, task: task, by: annotator, at: at) { (db) throws(StoreError) in
            let author = try db.lockAnnotator(annotator, ofAssignment: id)
            try author.requireAtWork()
            let locked = try db.lockAssignment(id, of: annotator, task: task)
            let project = try db.project(locked.task.project)
            let given = try db.inPresentForm(answer, to: locked, in: project)
            let own = try db.annotation(of: id)
            var answer = try db.canonicalAnswer(
                own.map { project.form.withRetiredValues(given, from: $0.answer) } ?? given, to: locked.task.id,
                in: project,
                asked: own.flatMap { project.form.askedQuestions(in: $0.answer) }.map(Set.init))
            guard let earlier = own else {
                throw StoreError(.conflict, "You have no answer to this task that could be corrected.")
            }
            if let second = try db.secondAnswer(to: locked.task, by: annotator) {
                guard second.answer != answer else { return earlier.saying(answer) }
                try db.withdraw(second, to: locked, in: project, until: at, at: at)
                let again = try db.lockAssignment(id, of: annotator)
                guard again.isSecondLook else { throw StoreError.unchangeable }
                return try db.addSecondAnswer(answer, to: again, in: project, at: at).0
            }
            answer = try db.correctedRound(in: answer, to: locked, in: project.form)
            guard earlier.answer != answer else { return earlier }
            let change = try db.allowedChange(of: earlier, to: locked.task, by: author, in: project, at: at)
            guard locked.state == .answered, change != .nothing else { throw StoreError.unchangeable }
            if change == .correction { try db.holdOffFreezing(project.id, at: at) }
            try db.requireAsCommitted(answer, to: locked, in: project)
            try db.recordSides(isSwapped: isSwapped, of: id, in: project)
            if change == .correction {
                return try db.correctInPlace(earlier, to: answer, of: locked, in: project, at: at)
            }
            try db.retract(earlier, of: locked, as: .corrected, in: project, by: annotator, until: at, at: at)
            let (annotation, _) = try db.add(
                answer, to: db.lockAssignment(id, of: annotator), in: project, submittedAt: earlier.submittedAt, at: at)
            return annotation
        }
    }
}

extension LabelingStore.Transaction {
    /// The part of a correction that belongs to the assignment.
    ///
    /// - Throws: If it differs from what its author answered in another round.
    fileprivate func correctedRound(in correction: String, to locked: LockedAssignment, in form: Form)
        throws(StoreError) -> String
    {
        guard form.hasGrown else { return correction }
        let given = FormAnswer(correction).members
        for (assignment, other) in try answers(to: locked.task.id, by: locked.assignment.annotator)
        where assignment != locked.assignment.id {
            let stored = FormAnswer(other.answer).members
            let names = form.questions(in: form.set(coveredBy: other.answer)).map(\.name)
            guard names.allSatisfy({ given[$0] == nil || given[$0] == stored[$0] }) else { throw .unchangeable }
        }
        guard let own = try ownPart(of: correction, to: locked, in: form) else { throw .unchangeable }
        return own
    }
}

extension StoreError {
    /// The same for every cause, because the cause would reveal something about the task or its other answers.
    static let unchangeable = StoreError(
        .taskClosed, "This answer can no longer be changed. If it is wrong, flag the task.")
    /// Clients from before 1.1.0 take `changeable` to mean that an answer can be withdrawn.
    fileprivate static let onlyCorrectable = StoreError(
        .taskClosed,
        "This answer can no longer be withdrawn, but you can still correct it. In the API, send the new answer with PUT "
            + "to the same address, and withdraw only answers that are withdrawable.")
}
