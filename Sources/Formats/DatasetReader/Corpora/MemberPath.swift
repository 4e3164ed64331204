/// Takes apart the paths of a set's members. It works on bytes, since a slash and a combining mark are one `Character`.
package enum MemberPath {
    private static let slash = UInt8(ascii: "/")

    /// With a trailing slash, or empty.
    package static func folder(of path: String) -> String {
        path.utf8.lastIndex(of: slash).map { String(decoding: path.utf8[...$0], as: UTF8.self) } ?? ""
    }

    package static func name(of path: String) -> String {
        String(decoding: path.utf8.dropFirst(folder(of: path).utf8.count), as: UTF8.self)
    }

    /// The path without its last extension.
    package static func stem(of path: String) -> String {
        guard let last = path.utf8.lastIndex(where: { $0 == slash || $0 == UInt8(ascii: ".") }),
            path.utf8[last] != slash
        else { return path }
        return String(decoding: path.utf8[..<last], as: UTF8.self)
    }

    /// Lowercased, without the dot.
    package static func fileExtension(of path: String) -> String {
        String(decoding: path.utf8.dropFirst(stem(of: path).utf8.count + 1), as: UTF8.self).lowercased()
    }

    /// The components of a path from any system, with `.` and as many `..` as possible resolved.
    package static func components(of path: String) -> [String] {
        var components: [String] = []
        for part in path.utf8.split(whereSeparator: { $0 == slash || $0 == UInt8(ascii: "\\") }) {
            switch String(decoding: part, as: UTF8.self) {
            case ".": continue
            case ".." where components.last.map { $0 != ".." } ?? false: components.removeLast()
            case let name: components.append(name)
            }
        }
        return components
    }

    /// The folder that holds all of the paths, with a trailing slash, or empty.
    package static func commonFolder(of paths: [String]) -> String {
        guard var common = paths.first.map({ components(of: folder(of: $0)) }) else { return "" }
        for path in paths where !common.isEmpty {
            common = zip(common, components(of: folder(of: path))).prefix { $0 == $1 }.map(\.0)
        }
        return common.map { $0 + "/" }.joined()
    }
}
