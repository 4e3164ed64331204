internal import QuorumCore
internal import ServiceRecords

/// The tasks behind the subject of a lineage query: a file, a speaker group, an annotator or an example.
struct TracedTasks: Sendable {
    let tasks: [TaskID]
    /// The matching files, if the subject is a file or an example.
    var sources: [Source] = []
    /// Set if the subject is an annotator, so that only examples frozen with their vote or decision count.
    var annotator: UserID?
}

extension VersionStore.Transaction {
    func tasks(of subject: Lineage.Subject, in project: ProjectID) throws(StoreError) -> TracedTasks {
        switch subject {
        case .source(let reference): try tasks(ofSource: reference, in: project)
        case .group(let name): try tasks(ofGroup: name, in: project)
        case .annotator(let name): try tasks(ofAnnotator: name, in: project)
        case .example(let id): try tasks(ofExample: id, in: project)
        }
    }

    private func tasks(ofSource reference: String, in project: ProjectID) throws(StoreError) -> TracedTasks {
        var files: [Source] = []
        if let id = SourceID(reference) { files = try sources(in: project, where: "s.id = $2", id) }
        if files.isEmpty { files = try sources(in: project, where: "s.filename = $2", reference) }
        if files.isEmpty { files = try sources(in: project, digestPrefix: reference.lowercased()) }
        guard !files.isEmpty else {
            throw StoreError(
                .notFound, "There is no file \"\(reference)\"; give its name, its ID or its SHA-256.", field: "source")
        }
        let rows = try query(files.map(\.id)) {
            "SELECT t.id FROM chunk c JOIN task t ON t.chunk = c.id WHERE c.source IN \($0)"
        }
        return TracedTasks(tasks: try rows.decodeAll(), sources: files)
    }

    private func tasks(ofGroup name: String, in project: ProjectID) throws(StoreError) -> TracedTasks {
        let rows = try all(
            """
            SELECT t.id FROM source s JOIN chunk c ON c.source = s.id JOIN task t ON t.chunk = c.id
            WHERE s.project = $1 AND ($2 = \(SettledTasks.group) OR \(Chunk.isOfSpeaker("$2")))
            """, project, name)
        guard !rows.isEmpty else {
            throw StoreError(
                .notFound, "There is no group \"\(name)\"; give the name that was uploaded or imported.", field: "group"
            )
        }
        return TracedTasks(tasks: try rows.decodeAll())
    }

    private func tasks(ofAnnotator name: String, in project: ProjectID) throws(StoreError) -> TracedTasks {
        let named: UserID? = try fetchFirst("SELECT id FROM account WHERE name_key = $1", name.lowercased())
        let prefix = VersionVote.pseudonymPrefix
        let pseudonymous = name.hasPrefix(prefix) ? UserID(name.dropFirst(prefix.count)) : nil
        for case let user? in [named, pseudonymous] {
            let rows = try all(
                """
                SELECT task FROM assignment s WHERE project = $1 AND annotator = $2 AND s.state = 'answered'
                UNION
                SELECT t.id FROM adjudication d JOIN task t ON t.id = d.task WHERE t.project = $1 AND d.expert = $2
                """, project, user)
            if !rows.isEmpty { return TracedTasks(tasks: try rows.decodeAll(), annotator: user) }
        }
        // An unknown name gets the same error, so that members cannot discover accounts outside their project.
        throw StoreError(
            .notFound, "There are no answers by \"\(name)\"; give an account name or a pseudonym such as annotator-7.",
            field: "annotator")
    }

    /// An example's ID ends with a prefix of its source's SHA-256 and the ordinal of its chunk.
    private func tasks(ofExample id: String, in project: ProjectID) throws(StoreError) -> TracedTasks {
        let parts = id.split(separator: "-").suffix(2).map { String($0) }
        guard parts.count == 2, parts[0].isDigestPrefix, let ordinal = Int(parts[1]) else {
            throw StoreError(
                .invalid, "\"\(id)\" is not an example ID; copy one from an export, such as talk-3fa94c01be77-000012.",
                field: "example")
        }
        let files = try sources(in: project, digestPrefix: parts[0])
        let rows = try query(files.map(\.id), after: [ordinal]) {
            "SELECT t.id FROM chunk c JOIN task t ON t.chunk = c.id WHERE c.ordinal = $1 AND c.source IN \($0)"
        }
        guard !rows.isEmpty else {
            throw StoreError(.notFound, "There is no example \"\(id)\"; it may have been erased.", field: "example")
        }
        return TracedTasks(tasks: try rows.decodeAll(), sources: files)
    }

    private func sources(in project: ProjectID, digestPrefix: String) throws(StoreError) -> [Source] {
        guard digestPrefix.isDigestPrefix else { return [] }
        return try sources(in: project, where: "s.sha256 LIKE $2", digestPrefix + "%")
    }
}
