internal import Glibc

/// Matches the names of subsets, for `--subset`, the keys under `subsets`, and accepted findings.
package enum SubsetPattern {
    /// Whether a name or glob matches a subset. A pattern also matches the subsets below it, as `de` does `de/13`.
    package static func matches(_ pattern: String, _ name: String) -> Bool {
        if pattern == name || name.hasPrefix(pattern + "/") { return true }
        guard FilePattern.isPattern(pattern), let alternatives = try? FilePattern.alternatives(pattern) else {
            return false
        }
        return alternatives.contains { fnmatch($0, name, 0) == 0 || fnmatch($0 + "/*", name, 0) == 0 }
    }
}
