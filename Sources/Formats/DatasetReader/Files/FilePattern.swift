internal import Glibc
internal import QuorumCore

/// Expands glob patterns.
///
/// `*`, `?`, `[…]` and `{a,b}` work as in a shell. `**` matches any number of folders or, at the end, all files
/// recursively. A component that exists literally is not expanded, so `b [v1]/*.csv` works. Dotfiles match only
/// components that start with a dot.
package struct FilePattern {
    private static let wildcards: Set<Character> = ["*", "?", "[", "{"]
    /// Limits brace expansion, which grows exponentially.
    private static let maxAlternatives = 10_000
    /// Limits the work on long patterns, because every step of the expansion copies the whole pattern.
    private static let maxExpandedBytes = 1 << 24

    private let components: [String]
    private var found: Set<String> = []

    package static func isPattern(_ path: String) -> Bool { path.contains { wildcards.contains($0) } }

    package static func isFolder(_ path: String) -> Bool {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR
    }

    /// Nil unless the path is a regular file.
    package static func size(of path: String) -> Int? {
        var status = stat()
        return stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFREG ? Int(status.st_size) : nil
    }

    static func withoutTrailingSlash(_ path: String) -> String {
        path.count > 1 && path.hasSuffix("/") ? String(path.dropLast()) : path
    }

    package static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

    /// The matching files, sorted. A path that exists or has no wildcards is returned as is.
    package static func files(_ pattern: String) throws(DatasetError) -> [String] {
        if exists(pattern) || !isPattern(pattern) { return [pattern] }
        var found: Set<String> = []
        for expanded in try alternatives(pattern) {
            var matcher = FilePattern(
                components: expanded.split(separator: "/", omittingEmptySubsequences: true).map(String.init))
            try matcher.match(0, in: expanded.hasPrefix("/") ? "/" : "")
            found.formUnion(matcher.found)
        }
        guard !found.isEmpty else {
            throw DatasetError("missing_file", pattern, "no file matches; check the folder and the pattern")
        }
        return found.sorted()
    }

    private init(components: [String]) { self.components = components }

    /// Matches the components starting at `index`.
    ///
    /// - Parameter parent: the path matched so far, with a trailing slash, or empty for the working directory.
    private mutating func match(_ index: Int, in parent: String) throws(DatasetError) {
        let component = components[index]
        let isLast = index == components.count - 1
        if component == "**" {
            let root = parent.isEmpty ? "." : parent
            guard Self.isFolder(root) else { return }
            let below = try FolderListing(root)
            if isLast {
                found.formUnion(below.files.map { parent + $0 })
            } else {
                for folder in [""] + below.folders {
                    try match(index + 1, in: parent + (folder.isEmpty ? "" : folder + "/"))
                }
            }
            return
        }
        let names: [String]
        if !Self.isPattern(component) || Self.exists(parent + component) {
            names = Self.exists(parent + component) ? [component] : []
        } else {
            names =
                FolderListing.entries(parent.isEmpty ? "." : parent)?.filter {
                    fnmatch(component, $0, FNM_PERIOD) == 0
                } ?? []
        }
        for name in names {
            if Self.isFolder(parent + name) {
                if !isLast { try match(index + 1, in: parent + name + "/") }
            } else if isLast {
                found.insert(parent + name)
            }
        }
    }

    /// Expands `{a,b}`, including nested braces. An unclosed brace is literal.
    static func alternatives(_ pattern: String) throws(DatasetError) -> [String] {
        var expanded: [String] = []
        var open = [pattern]
        var steps = 0
        var bytes = 0
        while let next = open.popLast() {
            if let parts = firstAlternatives(next) { open += parts } else { expanded.append(next) }
            steps += 1
            bytes += next.utf8.count
            guard steps + open.count <= 2 * maxAlternatives, bytes <= maxExpandedBytes else {
                throw DatasetError(
                    "bad_pattern", pattern.count > 80 ? pattern.prefix(79) + "…" : pattern,
                    "its braces expand to too many patterns; use *, or name the files")
            }
        }
        return expanded
    }

    /// Expands the first pair of braces, or returns nil if there is none.
    private static func firstAlternatives(_ pattern: String) -> [String]? {
        guard let open = pattern.firstIndex(of: "{") else { return nil }
        var depth = 0
        var parts: [Substring] = []
        var start = pattern.index(after: open)
        for index in pattern[open...].indices {
            switch pattern[index] {
            case "{": depth += 1
            case "}": depth -= 1
            default: break
            }
            guard depth == 0 || depth == 1 && pattern[index] == "," else { continue }
            parts.append(pattern[start..<index])
            start = pattern.index(after: index)
            if depth == 0 {
                return parts.map { String(pattern[..<open]) + $0 + String(pattern[start...]) }
            }
        }
        return nil
    }
}
