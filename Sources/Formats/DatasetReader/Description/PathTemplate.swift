internal import Glibc
internal import QuorumCore
internal import TableIO

/// A glob pattern that may have placeholders, such as `{subset}/{split}-*.csv`.
///
/// A placeholder matches within one path component. If it occurs twice, it has the same value both times.
struct PathTemplate {
    /// The values of those that are `namesSubset` are joined in this order.
    enum Placeholder: String, CaseIterable, Sendable {
        /// A word for a split, such as `train` or `dev`.
        case split
        /// Different examples, such as tasks or customers.
        case subset, subset2
        /// The same examples again, such as seeds or translations.
        case variant, variant2
        /// The class of all rows in a file, which becomes their column `label`.
        case label

        var text: String { "{\(rawValue)}" }

        var namesSubset: Bool { self != .split && self != .label }

        var isVariant: Bool { self == .variant || self == .variant2 }

        /// Stands for the placeholder while braces are expanded.
        fileprivate var mark: Character { Character(Unicode.Scalar(UInt8(Self.allCases.firstIndex(of: self)! + 1))) }
    }

    typealias Values = [Placeholder: String]

    let text: String
    /// A file whose name has braces is no pattern.
    let placeholders: [Placeholder]

    init(_ text: String) {
        self.text = text
        let isLiteral = !text.utf8.contains(UInt8(ascii: "{")) || FilePattern.exists(text)
        placeholders = isLiteral ? [] : Placeholder.allCases.filter { text.contains($0.text) }
    }

    /// Returns the pattern with these values in place of their placeholders.
    func filled(with values: Values) -> String {
        placeholders.reduce(text) { text, placeholder in
            values[placeholder].map { text.replacing(placeholder.text, with: $0) } ?? text
        }
    }

    /// Finds the matching files in sorted order. A last component without an extension matches folders, if there are any.
    ///
    /// - Throws: If nothing matches.
    func matches() throws(DatasetError) -> [(path: String, values: Values)] {
        guard !placeholders.isEmpty else {
            return try (FilePattern.isFolder(text) ? [text] : files(matching: text)).map { ($0, [:]) }
        }
        let pattern = FilePattern.withoutTrailingSlash(text).replacing("//", with: "/")
        let glob = placeholders.reduce(pattern) { $0.replacing($1.text, with: "*") }.replacing("***", with: "*")
        let matcher = try Matcher(pattern, placeholders)
        func matching(_ paths: [String]) -> [(path: String, values: Values)] {
            paths.compactMap { path in matcher.values(in: path).map { (path, $0) } }
        }
        var found = pattern.split(separator: "/").last!.contains(".") ? [] : matching(Self.folders(matching: glob))
        if found.isEmpty {
            let files = matching((try? FilePattern.files(glob)) ?? [])
            let data = files.filter { FileRole(path: $0.path) != .other }
            found = data.isEmpty ? files : data
        }
        guard !found.isEmpty else {
            throw unknownPlaceholder
                ?? DatasetError("missing_file", text, "no file matches; check the folder and the pattern")
        }
        return found
    }

    private func files(matching pattern: String) throws(DatasetError) -> [String] {
        do { return try DataLayout.files(matching: pattern) } catch { throw unknownPlaceholder ?? error }
    }

    /// Braces around a single word are meant as a placeholder.
    private var unknownPlaceholder: DatasetError? {
        let words = text.split(separator: "{").dropFirst(text.hasPrefix("{") ? 0 : 1).map { $0.prefix { $0 != "}" } }
        let unknown = words.first {
            Placeholder(rawValue: String($0)) == nil && $0.allSatisfy { $0.isLetter || $0.isNumber }
        }
        return unknown.map { "{" + $0 + "}" }.map { word in
            DatasetError(
                "missing_file", text,
                "\(word) is no placeholder; use {split}, {subset}, {subset2}, {variant}, {variant2} or {label}")
        }
    }

    private static func folders(matching glob: String) -> [String] {
        let depth = glob.split(separator: "/", omittingEmptySubsequences: false).count
        return ((try? FilePattern.files(glob + "/**")) ?? []).map {
            $0.split(separator: "/", omittingEmptySubsequences: false).prefix(depth).joined(separator: "/")
        }.distinct
    }

    /// The folder that all matches lie in, and how many components they have below it. The depth is nil for `**`.
    var root: (folder: String, depth: Int?) {
        let components = text.split(separator: "/", omittingEmptySubsequences: false)
        var length = components.count - 1
        while length > 0, !FilePattern.isFolder(components.prefix(length).joined(separator: "/") + "/") { length -= 1 }
        let folder = components.prefix(length).map { $0 + "/" }.joined()
        return (folder, components.contains("**") ? nil : components.count - length)
    }
}

extension PathTemplate {
    /// Finds the values of the placeholders in a path.
    struct Matcher {
        private enum Token {
            case literal(Character)
            /// `?` or `[…]`.
            case oneOf(String)
            case anyName
            /// `**/`, or `**` at the end.
            case anyFolders, anyPath
            case placeholder(Placeholder)
        }

        /// Limits backtracking, which many wildcards in one component make very slow.
        private static let maxSteps = 200_000

        private let alternatives: [[Token]]

        /// - Parameter root: The start of the pattern that is matched literally. By default, that is its existing folder.
        init(_ pattern: String, _ placeholders: [Placeholder], root: String? = nil) throws(DatasetError) {
            let root = root ?? PathTemplate(pattern).root.folder
            let marked = placeholders.reduce(String(pattern.dropFirst(root.count))) {
                $0.replacing($1.text, with: String($1.mark))
            }
            alternatives = try FilePattern.alternatives(marked).map { root.map(Token.literal) + Self.tokens($0[...]) }
        }

        private static func tokens(_ pattern: Substring) -> [Token] {
            var tokens: [Token] = []
            var rest = pattern
            while let character = rest.popFirst() {
                if character == "*", rest.hasPrefix("*/") || rest == "*" {
                    tokens.append(rest == "*" ? .anyPath : .anyFolders)
                    rest = rest.dropFirst(2)
                } else if character == "[", let end = rest.dropFirst().firstIndex(of: "]") {
                    tokens.append(.oneOf("[" + rest[...end]))
                    rest = rest[end...].dropFirst()
                } else if let placeholder = Placeholder.allCases.first(where: { $0.mark == character }) {
                    tokens.append(.placeholder(placeholder))
                } else {
                    tokens.append(character == "*" ? .anyName : character == "?" ? .oneOf("?") : .literal(character))
                }
            }
            return tokens
        }

        func values(in path: String) -> Values? {
            let characters = Array(path)
            var steps = 0
            return alternatives.lazy.compactMap { Self.match($0[...], characters[...], [:], &steps) }.first
        }

        private static func match(
            _ tokens: ArraySlice<Token>, _ path: ArraySlice<Character>, _ values: Values, _ steps: inout Int
        ) -> Values? {
            var (tokens, path) = (tokens, path)
            while case .literal(let character) = tokens.first {
                guard path.popFirst() == character else { return nil }
                tokens.removeFirst()
            }
            guard let token = tokens.popFirst() else { return path.isEmpty ? values : nil }
            // The longest match comes first, so that `{subset}-{variant}` leaves hyphens to the subset.
            for length in lengths(of: token, in: path).reversed() {
                steps += 1
                guard steps < maxSteps else { return nil }
                var values = values
                if case .placeholder(let placeholder) = token {
                    let value = String(path.prefix(length))
                    guard fits(value, placeholder, earlier: values[placeholder]) else { continue }
                    values[placeholder] = values[placeholder] ?? value
                }
                if let found = match(tokens, path.dropFirst(length), values, &steps) { return found }
            }
            return nil
        }

        /// The numbers of characters that a token can take from the start of a path.
        private static func lengths(of token: Token, in path: ArraySlice<Character>) -> [Int] {
            let nameLength = path.prefix { $0 != "/" }.count
            return switch token {
            case .literal: []
            case .oneOf(let set): nameLength > 0 && fnmatch(set, String(path.first!), 0) == 0 ? [1] : []
            case .anyName: Array(0...nameLength)
            case .placeholder: Array((0...nameLength).dropFirst())
            case .anyPath: [path.count]
            case .anyFolders: [0] + path.indices.filter { path[$0] == "/" }.map { $0 - path.startIndex + 1 }
            }
        }

        private static func fits(_ value: String, _ placeholder: Placeholder, earlier: String?) -> Bool {
            guard placeholder == .split else { return value == earlier ?? value }
            guard let split = SplitWords.exactly(value) else { return false }
            return earlier.map { SplitWords.exactly($0) == split } ?? true
        }
    }
}

extension PathTemplate.Values {
    /// The name of the subset that the values stand for.
    var subsetName: String { joined(where: \.namesSubset) }

    /// The part of that name that tells versions of the same examples apart.
    var variantName: String { joined(where: \.isVariant) }

    private func joined(where isIncluded: (PathTemplate.Placeholder) -> Bool) -> String {
        PathTemplate.Placeholder.allCases.filter(isIncluded).compactMap { self[$0] }.joined(separator: "/")
    }
}
