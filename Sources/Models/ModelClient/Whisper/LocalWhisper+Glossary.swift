import ModelRuntime

extension LocalWhisper {
    /// This stays within the 220 tokens that a prompt can have, in most scripts.
    private static let maxGlossaryBytes = 500

    /// The prompt that makes this model spell a project's names and terms as its glossary does.
    ///
    /// - Returns: The first terms that fit. Nil for a tuned model, which was trained without prompts.
    package func prompt(forGlossary terms: [String]) -> String? {
        guard Self.all.contains(self) else { return nil }
        var bytes = 0
        let fitting = terms.prefix { term in
            bytes += term.utf8.count + 2
            return bytes <= Self.maxGlossaryBytes
        }
        return fitting.isEmpty ? nil : fitting.joined(separator: ", ") + "."
    }
}
