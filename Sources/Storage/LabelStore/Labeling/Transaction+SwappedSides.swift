internal import QuorumCore
internal import ServiceRecords

extension LabelingStore.Transaction {
    /// Records whether the annotator saw a comparison with `b` first. Other kinds of task have no sides.
    ///
    /// - Throws: `.invalid` if another kind of task is said to be swapped.
    func recordSides(isSwapped: Bool, of assignment: AssignmentID, in project: Project) throws(StoreError) {
        if project.form.hasSides {
            try run("UPDATE assignment SET swapped = $2 WHERE id = $1", assignment, isSwapped)
        } else if isSwapped {
            throw StoreError(.invalid, "Only a comparison has sides to swap; omit \"swapped\".", field: "swapped")
        }
    }
}
