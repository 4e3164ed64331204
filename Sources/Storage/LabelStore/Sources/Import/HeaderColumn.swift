package import QuorumCore
package import ServiceRecords

/// A column of an imported table, recorded so that the table can be downloaded as it came.
package struct HeaderColumn: Sendable, Hashable {
    package enum Role: String, Sendable { case text, a, b }

    package let name: String
    /// Which of an item's texts the column holds. nil if its cells are in the items' metadata.
    package let role: Role?

    package init(name: String, role: Role?) {
        self.name = name
        self.role = role
    }
}

extension HeaderColumn.Role: ColumnValue {}

package struct SourceHeader: Sendable {
    package let source: SourceID
    package let kind: MediaKind?
    package let filename: String
    /// Empty for an upload, and for a table that was imported without its header.
    package var columns: [HeaderColumn] = []
}

extension SourceStore {
    /// The headers of a project's sources, oldest first.
    package func headers(in project: ProjectID) async throws(StoreError) -> [SourceHeader] {
        try await read { (db) throws(StoreError) in
            var headers: [SourceHeader] = []
            for var row in try db.all(
                """
                SELECT s.id, s.kind, s.filename, h.name, h.role
                FROM source s LEFT JOIN source_header h ON h.source = s.id
                WHERE s.project = $1 AND s.state = 'ready' AND s.import_as IS NULL ORDER BY s.id, h.ordinal
                """, project)
            {
                let header = try SourceHeader(source: row.next(), kind: row.next(), filename: row.next())
                let (name, role) = try row.decode(String?.self, HeaderColumn.Role?.self)
                if headers.last?.source != header.source { headers.append(header) }
                if let name { headers[headers.count - 1].columns.append(HeaderColumn(name: name, role: role)) }
            }
            return headers
        }
    }
}
