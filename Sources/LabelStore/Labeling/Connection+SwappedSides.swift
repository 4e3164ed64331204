internal import QuorumCore

extension Connection {
    /// Records whether the annotator saw a comparison with `b` first. Other kinds of task have no sides.
    ///
    /// - Throws: `.invalid` if another kind of task is said to be swapped.
    func recordSides(isSwapped: Bool, of assignment: AssignmentID, in project: Project) throws(StoreError) {
        if project.kind.hasTextPair {
            try run("UPDATE assignment SET swapped = $2 WHERE id = $1", assignment, isSwapped)
        } else if isSwapped {
            throw StoreError(.invalid, "Only a comparison has sides to swap; omit \"swapped\".", field: "swapped")
        }
    }

    /// Returns the answers that were given to swapped sides.
    ///
    /// - Parameter page: A query for task IDs, with placeholders for `arguments`.
    func swappedAnswers(
        ofTasks page: String, _ arguments: [any SQLConvertible]
    ) throws(StoreError) -> Set<AnnotationID> {
        let rows = try query(
            """
            SELECT a.id FROM annotation a JOIN assignment g ON g.id = a.assignment
            WHERE a.task IN (\(page)) AND g.swapped = 1
            """, arguments)
        return Set(try rows.decodeAll(AnnotationID.self))
    }
}
