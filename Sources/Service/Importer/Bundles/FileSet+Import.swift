internal import DatasetReader
internal import QuorumCore

extension FileSet {
    convenience init(file path: String, named name: String?, _ settings: ImportSettings) {
        self.init(
            file: path, named: name, scratchFolder: settings.scratchFolder, readsLocalFiles: settings.readsLocalFiles)
    }

    /// Returns an import's error about a member.
    ///
    /// - Parameter row: zero-based.
    func failure(
        _ code: String, in member: String, row: Int? = nil, field: String? = nil, _ message: Message,
        isDiskFull: Bool = false
    ) -> ImportError {
        ImportError(corpusError(code, in: member, row: row, field: field, message, isDiskFull: isDiskFull))
    }
}
