internal import QuorumCore
internal import YAMLFiles

extension YAMLField {
    /// Reads a YAML or JSON file.
    ///
    /// - Parameters:
    ///   - code: The code of the errors about the file's values.
    ///   - syntaxCode: That of the errors about its syntax, if it differs.
    package init(contentsOf path: String, code: String, syntaxCode: String? = nil) throws(DatasetError) {
        let text = Self.joiningSurrogates(try TextFile.text(path))
        do {
            self.init(node: try YAMLReader.node(of: text), path: "", file: path, code: code)
        } catch {
            let problem: Message =
                error.problem.map { ", column \(error.column): this is neither YAML nor JSON: \($0)" }
                ?? ": the file can have at most \(YAMLReader.maxDepth) levels and \(YAMLReader.maxSize >> 20) MB "
                + "with its aliases expanded; simplify it"
            throw DatasetError(syntaxCode ?? code, path, "line \(error.line)\(problem)")
        }
    }

    /// JSON escapes emoji as surrogate pairs, such as `\ud83d\ude00`, which YAML does not allow.
    private static func joiningSurrogates(_ text: String) -> String {
        guard text.hasPrefix("{"), text.contains("\\u") else { return text }
        return text.replacing(#/\\u([dD][89abAB][0-9a-fA-F]{2})\\u([dD][c-fC-F][0-9a-fA-F]{2})/#) { match in
            String(decoding: [match.output.1, match.output.2].compactMap { UInt16($0, radix: 16) }, as: UTF16.self)
        }
    }
}
