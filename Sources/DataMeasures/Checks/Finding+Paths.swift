internal import QuorumCore

extension Finding {
    private static let maxExamples = 2

    /// Returns the finding with its first examples, and with the path of the first at the end of its statement.
    ///
    /// - Parameter limit: The run's limit on the number of examples.
    func namingFile(in examples: some Sequence<ReportValue>, limit: Int) -> Finding {
        var finding = with(examples: Array(examples.prefix(min(limit, Self.maxExamples))))
        guard let path = finding.examples.first?["path"]?.stringValue else { return finding }
        let name = Excerpt.ending(ofPath: path)
        finding.statement =
            size.isInRows && size.value == 1
            ? Message("\(statement): '\(subject: name)'") : Message("\(statement), such as '\(subject: name)'")
        return finding
    }
}

extension Excerpt {
    /// Returns a path that `short` does not cut. A long one loses its start, because the file's name is at the end.
    static func ending(ofPath path: String) -> String { path.count > 60 ? "…" + path.suffix(59) : path }
}
