/// The pages' wording of messages in one language.
package struct Translations: Sendable {
    /// Set while the server answers a page. Programs get the English of the source.
    @TaskLocal package static var current: Translations?

    private let templates: [String: String]
    private let isRightToLeft: Bool

    /// - Parameter templates: By message ID. A message that has none stays in English.
    package init(_ templates: [String: String], isRightToLeft: Bool) {
        // These translate `Message.withoutFix` and `Message.withoutPeriod`.
        let problems = templates.map { ($0.prefix { $0 != ";" }, $1.prefix { !";؛".contains($0) }) }
        let clauses = templates.filter { $0.hasSuffix(".") && $1.hasSuffix(".") }.map { ($0.dropLast(), $1.dropLast()) }
        let worded = (problems + clauses).filter { $0.0.contains(where: \.isLetter) }
        self.templates = templates.merging(worded.map { (String($0), String($1)) }) { own, _ in own }
        self.isRightToLeft = isRightToLeft
    }

    package func translate(_ message: Message) -> String {
        let arguments = message.arguments.map { argument in
            switch argument {
            case .message(let nested): translate(nested)
            // Unicode's isolates keep a left-to-right name from reordering the sentence around it.
            case .text(let value), .marked(_, let value): isRightToLeft ? "\u{2068}\(value)\u{2069}" : value
            }
        }
        guard let template = templates[message.id] else {
            return zip(message.literals, arguments + [""]).map { "\($0)\($1)" }.joined()
        }
        return template.replacing(/\{([0-9]+)\}/.matchingSemantics(.unicodeScalar)) { match in
            Int(match.1).flatMap { arguments.dropFirst($0).first } ?? ""
        }
    }
}
