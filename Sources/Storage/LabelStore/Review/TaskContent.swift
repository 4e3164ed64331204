package import QuorumCore
package import ServiceRecords

/// What a list shows of a task. It holds nobody's answer, so showing it is not recorded.
package struct TaskContent: Sendable {
    package let number: Int
    package let content: ChunkContent
    package let filename: String
}

extension ReviewStore {
    package func contents(of tasks: [TaskID]) async throws(StoreError) -> [TaskID: TaskContent] {
        try await read { (db) throws(StoreError) in try db.contents(of: tasks) }
    }
}

extension ReviewStore.Transaction {
    func contents(of tasks: [TaskID]) throws(StoreError) -> [TaskID: TaskContent] {
        var contents: [TaskID: TaskContent] = [:]
        let rows = try query(tasks) {
            """
            SELECT t.id, t.number, s.filename, \(Chunk.columns)
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source WHERE t.id IN \($0)
            """
        }
        for row in rows {
            let (task, number, filename, chunk) = try row.decode(TaskID.self, Int.self, String.self, Chunk.self)
            contents[task] = TaskContent(number: number, content: chunk.content, filename: filename)
        }
        return contents
    }
}
