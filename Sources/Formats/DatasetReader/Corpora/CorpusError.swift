package import QuorumCore

/// Why a corpus, or the folder or archive that holds it, cannot be read.
package struct CorpusError: Error {
    package let code: String
    package let path: String
    /// The one-based row, not counting the header; nil if the error is about the whole file.
    package let row: Int?
    /// The column, if known.
    package let field: String?
    /// What is wrong and what to do.
    package let message: Message
    package let isDiskFull: Bool

    package init(
        _ code: String, _ path: String, row: Int? = nil, field: String? = nil, _ message: Message,
        isDiskFull: Bool = false
    ) {
        (self.code, self.path, self.row, self.field) = (code, path, row, field)
        (self.message, self.isDiskFull) = (message, isDiskFull)
    }
}
