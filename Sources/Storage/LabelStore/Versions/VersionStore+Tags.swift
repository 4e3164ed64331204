package import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Gives a version another name, which is unique in its project. Idempotent.
    ///
    /// - Parameter moving: Whether to take the tag from another version that has it.
    /// - Throws: `.invalid` for a malformed tag, or `.conflict` if another version has it and `moving` is false.
    package func addTag(
        _ tag: String, to version: DatasetVersion, moving: Bool, by actor: UserID, at: Timestamp
    ) async throws(StoreError) {
        try Self.validate(tag: tag)
        try await write { (db) throws(StoreError) in
            let previous = try db.lockTag(tag, in: version.project)
            guard previous?.id != version.id else { return }
            if let previous, !moving {
                throw StoreError(
                    .conflict, "\(previous.name) already has the tag \"\(tag)\"; use the move option or another tag.",
                    field: "tag")
            }
            try db.run(
                """
                INSERT INTO version_tag (project, name, version) VALUES ($1, $2, $3)
                ON CONFLICT (project, name) DO UPDATE SET version = excluded.version
                """, version.project, tag, version.id)
            let origin = previous.map { " moved from \($0.name)" } ?? ""
            db.audit(
                "version.tagged", "version \(version.id)", detail: "\(version.name) \(tag)\(origin)", by: actor, at: at)
        }
    }

    /// - Returns: The version that had the tag.
    /// - Throws: `.notFound` if the project has no such tag.
    @discardableResult
    package func removeTag(
        _ tag: String, in project: ProjectID, by actor: UserID, at: Timestamp
    ) async throws(StoreError) -> DatasetVersion {
        try await write { (db) throws(StoreError) in
            guard let version = try db.lockTag(tag, in: project) else {
                throw StoreError(.notFound, "The project has no tag \"\(tag)\".")
            }
            try db.run("DELETE FROM version_tag WHERE project = $1 AND name = $2", project, tag)
            db.audit("version.untagged", "version \(version.id)", detail: "\(version.name) \(tag)", by: actor, at: at)
            return version
        }
    }

    /// A tag must be safe in URLs and commands, and must never shadow the name or digest of a future version.
    private static func validate(tag: String) throws(StoreError) {
        func isAlphanumeric(_ character: Character) -> Bool {
            character.isASCII && (character.isLetter || character.isNumber)
        }
        guard let first = tag.first, isAlphanumeric(first), tag.utf8.count <= 64,
            tag.allSatisfy({ isAlphanumeric($0) || "._-".contains($0) })
        else {
            throw StoreError(
                .invalid,
                "A tag has up to 64 ASCII letters, digits, dots, hyphens and underscores, and starts with a letter "
                    + "or digit.", field: "tag")
        }
        let isVersionName = first == "v" && tag.dropFirst().allSatisfy(\.isNumber)
        guard !isVersionName, !tag.isDigestPrefix else {
            throw StoreError(
                .invalid, "\"\(tag)\" looks like a version's name or digest; use a tag such as release-\(tag).",
                field: "tag")
        }
    }
}

extension VersionStore.Transaction {
    /// Blocks other changes to the project's tags, and returns the version that has this one.
    fileprivate func lockTag(_ tag: String, in project: ProjectID) throws(StoreError) -> DatasetVersion? {
        try lockProject(project)
        try requireActive(project)
        return try fetchFirst(
            """
            SELECT \(DatasetVersion.columns) FROM version_tag g JOIN version v ON v.id = g.version
            WHERE g.project = $1 AND g.name = $2
            """, project, tag)
    }
}
