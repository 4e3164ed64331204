internal import QuorumCore
internal import ServiceRecords

extension ErasureStore.Transaction {
    /// An import makes a generated label such as `S1` local to each recording, as `S1@5c1f09ab73de`. These may all be
    /// different people, so the label alone must erase nobody.
    ///
    /// - Throws: `.notFound` with the names that the label has become, if there are any.
    func refuseLocalLabel(_ label: String, in project: ProjectID) throws(StoreError) {
        let chunks = "source s JOIN chunk c ON c.source = s.id"
        let found = try all(
            """
            SELECT name, MIN(filename) FROM (
                SELECT c.speaker AS name, s.filename FROM \(chunks) WHERE s.project = $1
                UNION ALL SELECT v.name, s.filename FROM \(chunks) JOIN chunk_speaker v ON v.chunk = c.id
                WHERE s.project = $1) named
            WHERE SUBSTR(name, 1, LENGTH(CAST($2 AS TEXT))) = $2 GROUP BY name ORDER BY 2, 1
            """, project, label + "@"
        ).decodeAll(String.self, String.self)
        guard !found.isEmpty else { return }
        let names = Self.listing(found.map { "\($0) (\($1))" }, max: 100)
        throw StoreError(
            .notFound,
            "Nothing was erased, because \"\(label)\" may be another person in each recording; erase those of these "
                + "speakers that are the person: \(names).", field: "speaker")
    }

    /// The first names, and how many there are if that is not all.
    static func listing(_ names: [String], max limit: Int) -> String {
        names.prefix(limit).joined(separator: ", ") + (names.count > limit ? ", … (\(names.count))" : "")
    }
}
