public import DatasetReader
internal import Foundation
internal import QuorumCore

/// Reads user-supplied word lists with one entry per line. Blank lines and lines that start with # are ignored.
public enum WordLists {
    /// Reads a list of at least two terms, such as identity terms.
    public static func terms(_ path: String) throws(DatasetError) -> [String] {
        let terms = try lines(path).map(\.text)
        guard terms.count > 1 else {
            throw DatasetError("too_few", path, "the file has fewer than two terms; write one per line")
        }
        return terms
    }

    /// Reads words and phrases by category from lines of the form `category: term`.
    public static func lexicon(_ path: String) throws(DatasetError) -> [String: [String]] {
        var lexicon: [String: [String]] = [:]
        for line in try lines(path) {
            let parts = line.text.split(separator: ":", maxSplits: 1).map(trimmed)
            guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
                throw DatasetError(
                    "bad_line", path, "line \(line.number): '\(line.text)' is not of the form 'category: term'")
            }
            lexicon[parts[0], default: []].append(parts[1])
        }
        guard !lexicon.isEmpty else {
            throw DatasetError("too_few", path, "the file has no terms; write lines of the form 'category: term'")
        }
        return lexicon
    }

    private static func lines(_ path: String) throws(DatasetError) -> [(number: Int, text: String)] {
        TextFile.lines(of: try TextFile.text(path)).enumerated().compactMap {
            let line = trimmed($1)
            return line.isEmpty || line.hasPrefix("#") ? nil : ($0 + 1, line)
        }
    }

    private static func trimmed(_ text: Substring) -> String { text.trimmingCharacters(in: .whitespaces) }
}
