internal import Glibc

/// The data files that are installed with the program.
package enum InstalledFile {
    /// Searches `share/quorum` in the program's folder and in its parent, and then `/usr/local/share/quorum`.
    package static func path(of name: String, program: String? = "/proc/self/exe") -> String? {
        var prefixes = ["/usr/local"]
        if let program {
            let resolved = realpath(program, nil)
            defer { free(resolved) }
            let path = resolved.map { String(cString: $0) } ?? program
            let components = path.split(separator: "/", omittingEmptySubsequences: false)
            prefixes = [1, 2].map { components.dropLast($0).joined(separator: "/") } + prefixes
        }
        return prefixes.map { "\($0)/share/quorum/\(name)" }.first { access($0, F_OK) == 0 }
    }
}
