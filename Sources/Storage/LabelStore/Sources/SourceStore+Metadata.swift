import QuorumCore
package import ServiceRecords

extension SourceStore {
    /// Returns a page of the imported columns of a source's items, each row as a JSON object.
    ///
    /// - Parameter last: The `ordinal` of the last item of the previous page.
    package func metadata(of source: SourceID, after last: Int?, limit: Int) async throws(StoreError)
        -> [(ordinal: Int, json: String)]
    {
        try await read { (db) throws(StoreError) in
            try db.all(
                """
                SELECT ordinal, metadata FROM chunk WHERE source = $1 AND ordinal > $2 AND metadata IS NOT NULL
                ORDER BY ordinal LIMIT $3
                """, source, last ?? -1, limit
            ).decodeAll(Int.self, String.self)
        }
    }
}
