/// Every text column and every kind of stored file, with what it can hold and what erasure does to it.
package enum DataInventory {
    package struct Entry: Sendable, Encodable {
        package enum Kind: String, Sendable, Encodable {
            case column, file
        }

        package let kind: Kind
        /// `TABLE.COLUMN`, or a pattern for paths in the data folder and keys in the storage.
        package let place: String
        package let holds: String
        /// What erasing a `speaker`, a `source`, a `user` or a `project` does to it. It remains in the other cases.
        package let erasure: [String: String]
    }

    package static var entries: [Entry] {
        DeclaredTable.all.flatMap { table in
            table.columns.map { column, content in
                Entry(
                    kind: .column, place: "\(table.name).\(column)", holds: content.rawValue,
                    erasure: content == .nothingPersonal ? [:] : table.fate(of: column, holding: content))
            }
        }
            + files.map { place, content, subjects, fate in
                Entry(
                    kind: .file, place: place, holds: content.rawValue,
                    erasure: Dictionary(uniqueKeysWithValues: subjects.map { ($0, fate) }))
            }
    }

    private static let data = ["speaker", "source", "project"]
    private static let any = data + ["user"]

    /// A test fails for a file that matches none of these. `ErasedFile` schedules the deletions in the storage.
    private static let files: [(place: String, content: StoredContent, subjects: [String], fate: String)] = [
        ("quorum.sqlite", .anything, any, "unused space overwritten"),
        ("quorum.sqlite-wal", .anything, any, "emptied"),
        ("blobs/*", .item, data, "deleted unless another project has the file"),
        ("media/*/source.json", .fileDetail, any, "deleted with its source, or if that is renamed"),
        ("media/*/chunks.jsonl", .anything, any, "deleted with its source, or if that is renamed"),
        ("media/*", .item, data, "deleted"),
        ("reports/*", .versionDetail, any, "deleted if the version changes"),
        ("exports/*", .versionDetail, any, "deleted if the version changes"),
        ("models/*", .item, data, "deleted if the model learned from the erased data"),
        ("uploads/*", .item, any, "deleted"),
        ("checks/*", .item, any, "deleted with its uploader, or when its project loses data"),
        ("tmp/staged-*", .item, any, "deleted"),
        ("tmp/*", .anything, any, "deleted when its work ends"),
        ("revocations/*", .nothingPersonal, [], ""),
        ("quorum.sqlite-shm", .nothingPersonal, [], ""),
        ("owner.json", .nothingPersonal, [], ""),
        ("lock", .nothingPersonal, [], ""),
        ("locks/*", .nothingPersonal, [], ""),
        ("presence", .nothingPersonal, [], ""),
        ("secret-key", .nothingPersonal, [], ""),
        ("setup-token", .nothingPersonal, [], ""),
    ]
}

extension DeclaredTable {
    /// Reads from the rules what erasing each kind of subject does to a column.
    fileprivate func fate(of column: String, holding content: StoredContent) -> [String: String] {
        var fates: [String: String] = content == .identity ? [:] : ["project": "deleted"]
        for mention in mentions where mention.columns.contains(column) {
            for person in mention.rows(SQLiteEngine.sqlDialect).keys {
                fates[person == .user ? "user" : "speaker"] = "overwritten if it names them"
            }
        }
        for rule in rules {
            let fate: String
            switch rule.effect {
            case .delete: fate = "deleted"
            case .redactEvents: fate = "overwritten"
            case .dropComments(let answers, _):
                guard answers == column else { continue }
                fate = "comments deleted"
            case .set(let assignments):
                let words = assignments.split(whereSeparator: \.isWhitespace)
                guard zip(words, words.dropFirst()).contains(where: { $0 == column && $1 == "=" }) else { continue }
                fate = "overwritten"
            }
            for subject in rule.scope.subjects { fates[subject] = fate }
        }
        return fates
    }
}

extension ErasureScope {
    /// The kinds of erasure that include this scope.
    fileprivate var subjects: [String] {
        switch self {
        case .tasks, .source, .results, .version: ["speaker", "source"]
        case .speaker, .user, .project: [rawValue]
        }
    }
}
