/// What the server asks of `quorum evaluation`.
package struct EvaluationRequest: Codable, Sendable {
    package enum Missing: String, Codable, CaseIterable, Sendable {
        case refuse, empty, skip
    }

    /// What the answers are scored as.
    package enum Kind: String, Codable, CaseIterable, Sendable {
        case text, `class`, labels, spans, tags, rating, ranking, segments, relations
    }

    package static let maxModels = 10

    /// Uploaded files or the project's models, the baseline first. Files that are not named here follow them.
    package var models: [String] = []
    /// The name of the upload, a table or an archive of tables.
    package var filename: String?
    package var predictionColumn: String?
    package var question: String?
    /// nil to go by the question.
    package var kind: Kind?
    package var slices: [String] = []
    package var missing = Missing.refuse
    package var ignoresGroups = false

    package init() {}
}

/// The files that the server and `quorum evaluation` exchange in a work folder.
package struct EvaluationFolder: Sendable {
    package let path: String

    package init(_ path: String) { self.path = path }

    package var request: String { path + "/request.json" }
    package var upload: String { path + "/upload" }
    package var unpacked: String { path + "/files" }
    /// A JSON list with the name of each `table`.
    package var names: String { path + "/names.json" }
    package var result: String { path + "/result.json" }

    package func table(_ number: Int) -> String { "\(path)/\(number).parquet" }
}
