internal import QuorumCore
internal import ServiceRecords

/// The number of tasks that are looked at per transaction.
private let batchSize = 1000

/// An allocation that has yet to take the tasks after an ID.
struct AllocationFilling: Sendable {
    let allocation: AllocationID
    var after: Int64 = 0
}

extension LabelingStore {
    /// Reserves the remaining tasks in short transactions. Tasks that are added meanwhile join by themselves.
    func finish(_ fillings: [AllocationFilling], in project: ProjectID, at: Timestamp) async throws(StoreError) {
        for start in fillings {
            var next: AllocationFilling? = start
            while let filling = next {
                next = try await write { (db) throws(StoreError) in
                    try db.lockAllocations(of: project)
                    return try db.reserveBatch(of: filling, in: project, at: at)
                }
            }
        }
    }
}

extension LabelingStore.Transaction {
    /// Reserves the next batch of tasks. An allocation with a limit takes its tasks at once, because they are the
    /// first in the order of serving.
    ///
    /// - Returns: What is left to do, if anything.
    func reserveBatch(
        of filling: AllocationFilling, in project: ProjectID, at: Timestamp
    ) throws(StoreError) -> AllocationFilling? {
        let allocation = try allocation(filling.allocation, in: project)
        guard allocation.endedAt == nil else { return nil }
        let last: Int64? = try fetchFirst(
            """
            SELECT id FROM task WHERE project = $1 AND id > $2 AND chunk <> 0 ORDER BY id LIMIT 1 OFFSET \(batchSize)
            """, project, filling.after)
        let isWhole = allocation.terms.maxTasks != nil || (filling.after == 0 && last == nil)
        let ids = isWhole ? nil : filling.after + 1...(last ?? .max)
        try reserveTasks(for: allocation, in: project, ids: ids, at: at)
        // Started tasks keep their turns, so they may have joined the queue behind somebody's cursor.
        try run("DELETE FROM allocation_cursor WHERE allocation = $1", allocation.id)
        return isWhole ? nil : last.map { AllocationFilling(allocation: allocation.id, after: $0) }
    }
}
