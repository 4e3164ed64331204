internal import TableIO

/// What the templates of several tables have in common, and where they differ.
struct PathFactors {
    enum Part: Hashable {
        case constant(String)
        /// The value in each template.
        case varying([String])
    }

    private(set) var parts: [Part] = []
    /// Whether some template has no value where others have one, as `{split}.csv` beside `{split}_small.csv`.
    private(set) var plainIndex: Int?

    /// The folders and splits of a template, without their names. Templates can be factored if they agree in it.
    static func skeleton(of template: String) -> [String] {
        pieces(of: template).map { ["/", PathTemplate.Placeholder.split.text].contains($0) ? $0 : "" }
    }

    /// - Precondition: The templates have the same skeleton.
    init(_ templates: [String]) {
        let rows = templates.map(Self.pieces)
        for index in rows[0].indices.dropLast() { factor(rows.map { $0[index] }) }
        let extensions = rows.map { $0.last! }.distinct.sorted()
        parts.append(.constant(extensions.count == 1 ? extensions[0] : "{\(extensions.joined(separator: ","))}"))
    }

    /// The distinct lists of values, in the order of the path.
    var variations: [[String]] {
        parts.compactMap { if case .varying(let values) = $0 { values } else { nil } }.distinct
    }

    func pattern(with placeholders: [[String]: PathTemplate.Placeholder]) -> String {
        parts.map { part in
            switch part {
            case .constant(let text): text
            case .varying(let values): placeholders[values]?.text ?? "*"
            }
        }.joined()
    }

    /// Returns the text between slashes and splits, those themselves, and last the extension.
    private static func pieces(of template: String) -> [String] {
        let mark = PathTemplate.Placeholder.split.text
        let base = FileVariants.base(of: template)
        let components = base.split(separator: "/", omittingEmptySubsequences: false).map { component in
            component.split(separator: mark, omittingEmptySubsequences: false).map { [String($0)] }
                .joined(separator: [mark]).map(\.self)
        }
        return components.joined(separator: ["/"]) + [String(template.dropFirst(base.count))]
    }

    /// Separates the whole words that all texts start and end with from the rest.
    private mutating func factor(_ texts: [String]) {
        guard Set(texts).count > 1 else { return parts.append(.constant(texts[0])) }
        let words = texts.map(Self.words)
        let shortest = words.map(\.count).min()!
        let head = (0..<shortest).prefix { index in words.allSatisfy { $0[index] == words[0][index] } }.count
        let tail = (0..<shortest - head).prefix { index in
            words.allSatisfy { $0[$0.count - 1 - index] == words[0][words[0].count - 1 - index] }
        }.count
        let values = words.map { $0.dropFirst(head).dropLast(tail).joined() }
        plainIndex = plainIndex ?? values.firstIndex(of: "")
        parts += [
            .constant(words[0].prefix(head).joined()), .varying(values), .constant(words[0].suffix(tail).joined()),
        ]
    }

    /// The runs of letters and digits, and each other character.
    private static func words(of text: String) -> [String] {
        text.reduce(into: []) { words, character in
            func isWord(_ character: Character?) -> Bool { character?.isLetter == true || character?.isNumber == true }
            if isWord(character), isWord(words.last?.last) {
                words[words.count - 1].append(character)
            } else {
                words.append(String(character))
            }
        }
    }
}
