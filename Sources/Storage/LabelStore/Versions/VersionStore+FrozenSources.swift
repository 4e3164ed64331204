internal import QuorumCore
internal import ServiceRecords

extension VersionStore.Transaction {
    /// Fetches sources with the language that they had when the version was frozen.
    func sources(_ ids: Set<SourceID>, in version: VersionID) throws(StoreError) -> [SourceID: Source] {
        let rows = try query(ids.sorted(), after: [version]) {
            """
            SELECT \(Source.columns), CASE WHEN f.source IS NULL THEN s.language ELSE f.language END
            FROM source s LEFT JOIN \(Self.formerLanguage(in: "$1")) WHERE s.id IN \($0)
            """
        }
        let sources = try rows.decodeAll(Source.self, String?.self)
        return Dictionary(uniqueKeysWithValues: sources.map { ($0.id, $0.withLanguage($1)) })
    }

    /// The languages that differ from what earlier versions first had, by their source's SHA-256. Only these are part of
    /// a digest, so that the digests of all other versions stay as they are.
    func changedLanguages(in project: ProjectID) throws(StoreError) -> [String: String] {
        try fetchDictionary(
            """
            SELECT s.sha256, s.language FROM source s JOIN \(Self.formerLanguage(in: "0"))
            WHERE s.project = $1 AND s.language <> COALESCE(f.language, '')
            """, project)
    }

    /// SQL to join `source s` with the `former_language f` that holds for a version.
    private static func formerLanguage(in version: String) -> String {
        """
        former_language f ON f.source = s.id AND f.last_version = (
            SELECT MIN(last_version) FROM former_language WHERE source = s.id AND last_version >= \(version))
        """
    }
}

extension Source {
    fileprivate func withLanguage(_ language: String?) -> Source {
        var details = details
        details.language = language
        var source = Source(
            id: id, project: project, filename: filename, sha256: sha256, bytes: bytes, kind: kind, state: state,
            failure: failureMessage?.stored, details: details, duration: duration, createdAt: createdAt,
            cutting: cutting)
        source.warningMessages = warningMessages
        return source
    }
}
