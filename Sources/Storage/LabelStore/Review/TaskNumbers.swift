package import QuorumCore
package import ServiceRecords

/// People know a task by its number, which starts at 1 in each project and rises with the task's ID. A number is
/// given only once.
///
/// An index on numbers would slow imports and every update of a task. So these queries use `task_search`, the index on
/// IDs, which the condition on `chunk` selects.
extension Connection {
    /// Takes consecutive numbers for new tasks, and returns the first. No other transaction adds tasks to the project
    /// until this one ends.
    func takeTaskNumbers(_ count: Int, in project: ProjectID) throws(StoreError) -> Int {
        let last: Int = try fetchOne(
            """
            INSERT INTO task_counter (project, last_number) VALUES ($1, $2)
            ON CONFLICT (project) DO UPDATE SET last_number = task_counter.last_number + excluded.last_number
            RETURNING last_number
            """, project, count)
        return last - count + 1
    }

    /// Finds tasks by their numbers. Numbers that no task has are left out.
    ///
    /// Tasks that were added together have consecutive IDs, so one search usually finds its neighbours too.
    func tasks(numbered numbers: [Int], in project: ProjectID) throws(StoreError) -> [Int: TaskID] {
        guard !numbers.isEmpty, let highest = try lastTask(in: project, upTo: .max)?.number else { return [:] }
        var found: [Int: TaskID] = [:]
        var idOffset: Int64 = 0
        for var missing in Set(numbers).filter({ $0 <= highest }).sorted().batches(of: 64) {
            while !missing.isEmpty {
                let guessed: [Int: TaskID] = try query(missing.map { Int64($0) + idOffset }, after: [project]) {
                    "SELECT number, id FROM task WHERE +project = $1 AND id IN \($0)"
                }.decodeDictionary()
                for number in missing { found[number] = guessed[number] }
                missing.removeAll { found[$0] != nil }
                guard !missing.isEmpty else { break }
                let number = missing.removeFirst()
                found[number] = try task(numbered: number, in: project)
                if let task = found[number] { idOffset = task.value - Int64(number) }
            }
        }
        return found
    }

    /// Finds a task by binary search.
    func task(numbered number: Int, in project: ProjectID) throws(StoreError) -> TaskID? {
        guard var high = try lastTask(in: project, upTo: .max)?.id else { return nil }
        var low: Int64 = 1
        while low <= high {
            let middle = low + (high - low) / 2
            if let found = try lastTask(in: project, upTo: middle), found.number >= number {
                if found.number == number { return TaskID(found.id) }
                high = found.id - 1
            } else {
                low = middle + 1
            }
        }
        return nil
    }

    private func lastTask(in project: ProjectID, upTo id: Int64) throws(StoreError) -> (id: Int64, number: Int)? {
        // With `project = $1`, PostgreSQL may walk back through the tasks of all later projects by the primary key.
        let range = dialect.isSQLite ? "project = $1 AND id <= $2" : "(project, id) <= ($1, $2)"
        let rows = try all(
            """
            SELECT project, id, number FROM task WHERE \(range) AND chunk <> 0
            ORDER BY project DESC, id DESC LIMIT 1
            """, project, id)
        guard let row = rows.first else { return nil }
        let (owner, found, number) = try row.decode(ProjectID.self, Int64.self, Int.self)
        return owner == project ? (found, number) : nil
    }
}

extension ReviewStore {
    /// Leaves out the tasks that the project does not have.
    package func numbers(of tasks: [TaskID], in project: ProjectID) async throws(StoreError) -> [TaskID: Int] {
        try await read { (db) throws(StoreError) in
            try db.query(tasks, after: [project]) { "SELECT id, number FROM task WHERE +project = $1 AND id IN \($0)" }
                .decodeDictionary()
        }
    }
}
