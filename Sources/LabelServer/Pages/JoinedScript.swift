import Foundation

/// A page's script and the modules that it imports, as one module.
///
/// Over HTTP/1.1 a browser fetches six files at a time, so a page of 140 modules waits for over 20 round trips. Here
/// each module becomes a block, in the order in which a browser would run them. This is no JavaScript parser: it knows
/// the forms of `import` and `export` that `docs/explanation/pages.md` lists, at the start of a line.
struct JoinedScript {
    /// The prefix of a script's path under which it is served with its imports.
    static let folder = "joined/"

    private struct Unsupported: Error {}

    private static let declarations = ["const ", "class ", "function ", "function* ", "async function "]

    private let source: (String) -> String?
    private var started: Set<String> = []
    private var finished: Set<String> = []
    private var lines: [String] = []

    /// If a module is missing, is part of a cycle or has another form of import or export, the result only imports the
    /// script, and so leaves the modules to the browser.
    ///
    /// - Parameter source: The text of the file at a path.
    static func text(of path: String, source: @escaping (String) -> String?) -> String {
        let root = String(repeating: "../", count: path.split(separator: "/").count)
        var script = JoinedScript(source: source)
        script.lines = ["const $modules = {};", "const $root = new URL(\"\(root)\", import.meta.url).href;"]
        do { try script.add(path) } catch { return "import \"\(root)\(path)\";\n" }
        return script.lines.joined(separator: "\n")
    }

    private init(source: @escaping (String) -> String?) { self.source = source }

    private mutating func add(_ path: String) throws {
        if finished.contains(path) { return }
        // A module that is imported later would get second copies of the joined ones.
        guard started.insert(path).inserted, let text = source(path), !text.contains("await import(") else {
            throw Unsupported()
        }
        let located = text.replacingOccurrences(of: "import.meta.url", with: "($root + \"\(path)\")")
        var remaining = located.components(separatedBy: "\n")[...]
        var imports: [String] = []
        var body: [String] = []
        var exports: [String] = []
        while var line = remaining.popFirst() {
            if line.hasPrefix("import ") {
                while !line.contains(";"), let next = remaining.popFirst() { line += next }
                imports.append(try binding(for: line, in: path))
            } else if line.hasPrefix("export ") {
                line.removeFirst("export ".count)
                exports.append(try Self.name(declaredBy: line))
                body.append(line)
            } else {
                body.append(line)
            }
        }
        lines += ["{ // \(path)"] + imports + body
        lines += ["$modules[\"\(path)\"] = { \(exports.joined(separator: ", ")) };", "}"]
        finished.insert(path)
    }

    /// Adds the imported module, and returns the declaration that replaces the statement.
    private mutating func binding(for statement: String, in importer: String) throws -> String {
        let parts = statement.dropFirst("import ".count).components(separatedBy: " from \"")
        guard parts.count == 2, parts[1].hasPrefix("."), parts[1].hasSuffix("\";") else { throw Unsupported() }
        let names = parts[0]
        guard names.hasPrefix("{") || names.hasPrefix("* as ") else { throw Unsupported() }
        let path = try Self.resolve(parts[1].dropLast(2), from: importer)
        try add(path)
        let pattern = names.replacingOccurrences(of: "* as ", with: "").replacingOccurrences(of: " as ", with: ": ")
        return "const \(pattern) = $modules[\"\(path)\"];"
    }

    private static func name(declaredBy line: String) throws -> String {
        guard let keyword = declarations.first(where: { line.hasPrefix($0) }) else { throw Unsupported() }
        let name = line.dropFirst(keyword.count).prefix { $0.isLetter || $0.isNumber || "_$".contains($0) }
        if name.isEmpty { throw Unsupported() }
        return String(name)
    }

    private static func resolve(_ reference: Substring, from importer: String) throws -> String {
        var parts = Array(importer.split(separator: "/").dropLast())
        for part in reference.split(separator: "/") where part != "." {
            if part != ".." {
                parts.append(part)
            } else if parts.popLast() == nil {
                throw Unsupported()
            }
        }
        return parts.joined(separator: "/")
    }
}
