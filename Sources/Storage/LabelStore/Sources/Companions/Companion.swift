import QuorumCore
package import ServiceRecords

/// An uploaded file that is imported instead of cut: a recording's transcript or text, or an archive.
package struct Companion: Sendable {
    /// What it waits for, if anything.
    package let need: CompanionNeed?
    package let options: CompanionOptions
    /// The recordings that it is about, as far as the project has them.
    package internal(set) var recordings: [(id: SourceID, filename: String)] = []
}

/// How a companion is imported. The values are those of `quorum import`.
package struct CompanionOptions: Sendable, Equatable {
    private static let recordingExtensions =
        FileExtensions.transcriptTables + FileExtensions.transcripts + [
            "txt", "text", "md", "markdown", "html", "htm", "xhtml", "docx", "epub", "pdf",
        ]

    package var subject: String?
    package var cut: String?
    package var model: String?
    package var author: String?

    package init(subject: String? = nil, cut: String? = nil, model: String? = nil, author: String? = nil) {
        self.subject = subject
        self.cut = cut
        self.model = model
        self.author = author
    }

    package static func isArchive(_ filename: String) -> Bool {
        FileExtensions.archives.contains(where: filename.hasExtension)
    }

    /// The options with their defaults, or nil if the file is no companion.
    ///
    /// - Throws: `.invalid` if there are options for a file that is cut.
    func resolved(for filename: String, in project: Project) throws(StoreError) -> CompanionOptions? {
        var options = self
        let isTranscript = Self.recordingExtensions.contains(where: filename.hasExtension)
        let areSegments = isTranscript && project.questions.contains { $0.kind == .segments }
        let areTurns = filename.hasExtension("rttm") && project.medium != .text && !areSegments
        if Self.isArchive(filename) {
            options.subject = subject ?? "items"
        } else if !areSegments, let objection = project.form.objectionToCutting {
            throw StoreError(.invalid, "\"\(filename)\": \(objection).", field: "filename")
        } else if areTurns || project.medium == .audio || project.medium == nil && cut != nil, isTranscript {
            options.subject = subject ?? "predictions"
            options.cut = cut ?? (areTurns ? "speakers" : nil)
        } else if self == CompanionOptions() {
            return nil
        } else {
            throw StoreError(
                .invalid, "\"\(filename)\" is not the transcript of a recording; upload it without import options.",
                field: cut != nil ? "cut" : subject != nil ? "as" : model != nil ? "model" : "author")
        }
        return options
    }
}

extension CompanionOptions: RowRecord {
    /// Columns of `source s` or `upload s`.
    static let columns: ColumnList = "s.import_as, s.import_cut, s.import_model, s.import_author"

    init(row: inout Row) throws(StoreError) {
        try self.init(subject: row.next(), cut: row.next(), model: row.next(), author: row.next())
    }
}

extension String {
    fileprivate func hasExtension(_ name: String) -> Bool { lowercased().hasSuffix("." + name) }
}
