package import QuorumCore
package import ServiceRecords

extension LabelingStore {
    /// Reserves the open tasks that match `terms` and that no running allocation holds. A permanent allocation takes all
    /// matching tasks, except those of another permanent one.
    ///
    /// - Parameter people: Members who may answer tasks. Empty if the terms name a skill.
    /// - Throws: `.invalid` with the field for an unknown person or source, or `.conflict` if too many allocations run.
    /// - Complexity: O(*n*) for the project's *n* open tasks.
    package func allocate(
        _ terms: Allocation.Terms, to people: Set<UserID>, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> AllocationProgress {
        let (id, rest): (AllocationID, AllocationFilling?) = try await write { (db) throws(StoreError) in
            try db.lockAllocations(of: project)
            try db.requireRoomForAllocation(in: project, at: at)
            try db.check(terms, people, in: project)
            let id: AllocationID = try db.fetchOne(
                """
                INSERT INTO allocation (
                    project, basis, column_name, value, max_tasks, skill, quota, due_at, permanent, created_at)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) RETURNING id
                """, project, terms.basis.rawValue, terms.column, terms.value, terms.maxTasks, terms.skill, terms.quota,
                terms.dueAt, terms.isPermanent, at)
            try db.insert(people.map { [id.sql, $0.sql] }, into: "allocation_person", ["allocation", "account"])
            let rest = try db.reserveBatch(of: AllocationFilling(allocation: id), in: project, at: at)
            let count = try db.allocation(id, in: project).reserved
            // The value stays out of the log, because it may name a speaker.
            let detail = "project \(project): \(rest == nil ? "" : "at least ")\(count) tasks"
            db.audit("allocation.created", "allocation \(id)", detail: detail, by: manager, at: at)
            return (id, rest)
        }
        try await finish([rest].compactMap { $0 }, in: project, at: at)
        return try await progress(of: id, in: project)
    }

    /// Ends an allocation, which returns its tasks to the pool, or undoes that.
    package func setAllocation(
        _ id: AllocationID, isEnded: Bool, in project: ProjectID, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> AllocationProgress {
        let rest: [AllocationFilling] = try await write { (db) throws(StoreError) in
            try db.lockAllocations(of: project)
            let before = try db.allocation(id, in: project)
            guard isEnded != (before.endedAt != nil) else { return [] }
            if !isEnded { try db.requireRoomForAllocation(in: project, at: at) }
            try db.run("UPDATE allocation SET ended_at = $2 WHERE id = $1", id, isEnded ? at : nil)
            // The tasks of an ended allocation may match another that requires a skill.
            let takers = try db.runningAllocations(in: project, at: at).filter {
                isEnded ? $0.terms.isPermanent && before.terms.isPermanent : $0.id == id
            }
            db.audit(isEnded ? "allocation.ended" : "allocation.resumed", "allocation \(id)", by: manager, at: at)
            return try takers.map { (taker) throws(StoreError) in
                try db.reserveBatch(of: AllocationFilling(allocation: taker.id), in: project, at: at)
            }.compactMap { $0 }
        }
        try await finish(rest, in: project, at: at)
        return try await progress(of: id, in: project)
    }

    private func progress(of id: AllocationID, in project: ProjectID) async throws(StoreError) -> AllocationProgress {
        try await read { (db) throws(StoreError) in try db.progress(of: db.allocation(id, in: project)) }
    }

    /// Returns the running allocations and the latest others, newest first.
    package func allocations(
        in project: ProjectID, maxPast: Int, at: Timestamp
    ) async throws(StoreError) -> [AllocationProgress] {
        try await read { (db) throws(StoreError) in
            let all: [Allocation] = try db.fetchAll(
                "SELECT \(Allocation.columns) FROM allocation l WHERE l.project = $1 ORDER BY l.id DESC", project)
            let listed = all.filter { $0.isRunning(at: at) } + all.filter { !$0.isRunning(at: at) }.prefix(maxPast)
            return try listed.map { (allocation) throws(StoreError) in try db.progress(of: allocation) }
        }
    }
}

extension LabelingStore.Transaction {
    /// Waits for uploads and imports, which hold the project under a shared lock, so that none of their tasks is missed.
    func lockAllocations(of project: ProjectID) throws(StoreError) {
        guard try exists("SELECT 1 FROM project WHERE id = $1 \(dialect.forUpdate)", project) else {
            throw StoreError(.notFound, "There is no project \(project).")
        }
    }

    func allocation(_ id: AllocationID, in project: ProjectID) throws(StoreError) -> Allocation {
        try fetchOne(
            "SELECT \(Allocation.columns) FROM allocation l WHERE l.id = $1 AND l.project = $2", id, project,
            or: StoreError(.notFound, "There is no allocation \(id)."))
    }

    fileprivate func requireRoomForAllocation(in project: ProjectID, at: Timestamp) throws(StoreError) {
        guard try runningAllocations(in: project, at: at).count >= Allocation.maxRunning else { return }
        throw StoreError(
            .conflict, "A project can have \(Allocation.maxRunning) allocations at a time; end one of them first.")
    }

    fileprivate func check(_ terms: Allocation.Terms, _ people: Set<UserID>, in project: ProjectID) throws(StoreError) {
        let roles: [UserID: ProjectRole] = try fetchDictionary(
            "SELECT account, role FROM membership WHERE project = $1", project)
        if let outsider = people.subtracting(roles.filter { $0.value.may(.label) }.keys).min() {
            throw StoreError(
                .invalid, "User \(outsider) is not a member who answers tasks; choose somebody else.", field: "people")
        }
        guard terms.basis == .source else { return }
        let source = terms.value.flatMap { SourceID($0) }
        guard try exists("SELECT 1 FROM source WHERE id = $1 AND project = $2", source, project) else {
            throw StoreError(.invalid, "The project has no such source; choose another file.", field: "value")
        }
    }
}
