internal import QuorumCore
internal import ServiceRecords

/// The part of the text index for a project's tasks within one range of IDs.
package struct TextSegment: Sendable {
    /// The triggers on `consensus` and `chunk` have this number too.
    static let size: Int64 = 4096
    private static let blockSize = size / Int64(GramFilter.blockCount)

    let id: Int64
    let project: ProjectID
    let number: Int64
    /// Counts its builds and resets, so that a filter of outdated texts is never stored.
    let revision: Int64

    var taskIDs: Range<Int64> { number * Self.size..<(number + 1) * Self.size }

    func taskIDs(inBlock block: Int) -> Range<Int64> {
        let start = taskIDs.lowerBound + Int64(block) * Self.blockSize
        return start..<start + Self.blockSize
    }

    /// SQL assignments that take a segment out of use until it is built again.
    static let reset = "pages = NULL, revision = revision + 1"

    /// Selects the IDs of the segments of the tasks that a query selects.
    static func covering(_ tasks: String) -> String {
        """
        SELECT g.id FROM task x JOIN text_segment g ON g.project = x.project AND g.number = x.id / \(size)
        WHERE x.id IN (\(tasks))
        """
    }
}

extension TextSegment: RowRecord {
    /// Columns of `text_segment s`.
    static let columns: ColumnList = "s.id, s.project, s.number, s.revision"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), project: row.next(), number: row.next(), revision: row.next())
    }
}
