// Swift attributes `stat` to the first C module that it loads with that header, which here is this one.
import CDispatch
import Crypto
import Foundation
import LabelServices
import QuorumCore

/// The files of the web pages, in memory and compressed.
///
/// Pages refer to the other files under `/static/@HASH/`, where the hash covers all of them. Browsers can then keep
/// those files for good, and still get new ones after an upgrade or an edit.
actor PageFiles {
    struct File: Sendable {
        let content: [UInt8]
        /// nil for a font or an image, which is compressed already.
        let gzipped: [UInt8]?
    }

    struct Snapshot: Sendable {
        let hash: String
        /// By their paths in the folder.
        let files: [String: File]
        fileprivate let listing: [Entry]

        /// The path component that names this snapshot.
        var folderName: String { "@\(hash)" }
    }

    fileprivate struct Entry: Sendable, Equatable {
        let path: String
        let size: Int
        let changed: Double
    }

    private static let checkInterval = Duration.seconds(1)
    private static let hashLength = 12

    private let folder: String
    private var catalogues: [String: (hash: String, translations: Translations)] = [:]
    private var joinedScripts: [String: (hash: String, joining: Task<File, any Error>)] = [:]
    private var latest: (loading: Task<Snapshot, any Error>, checkedAt: ContinuousClock.Instant)?

    init(folder: String) { self.folder = folder }

    /// Returns nil for a language that the pages do not have.
    func translations(into language: String) async throws -> Translations? {
        let snapshot = try await snapshot(checking: false)
        if let known = catalogues[language], known.hash == snapshot.hash { return known.translations }
        guard let file = snapshot.files["locales/messages/\(language).json"] else { return nil }
        let templates = try JSONDecoder().decode([String: String].self, from: Data(file.content))
        let translations = Translations(templates, isRightToLeft: language == "ar")
        catalogues[language] = (snapshot.hash, translations)
        return translations
    }

    /// A file of the folder, or a page's script with its imports, which is joined when it is first asked for.
    func file(at path: String, in snapshot: Snapshot) async throws -> File? {
        guard path.hasPrefix(JoinedScript.folder) else { return snapshot.files[path] }
        let script = String(path.dropFirst(JoinedScript.folder.count))
        let isOfPage = script.hasSuffix(".js") && script.split(separator: "/").dropLast() == ["js"]
        guard isOfPage, snapshot.files[script] != nil else { return nil }
        if let known = joinedScripts[script], known.hash == snapshot.hash { return try await known.joining.value }
        let joining = Task<File, any Error> { try await blocking { Self.join(script, in: snapshot) } }
        joinedScripts[script] = (snapshot.hash, joining)
        return try await joining.value
    }

    /// - Parameter checking: Whether to look for changes on disk, which happens at most once a second.
    func snapshot(checking: Bool) async throws -> Snapshot {
        if let latest, !checking || latest.checkedAt.duration(to: .now) < Self.checkInterval {
            return try await latest.loading.value
        }
        let loading = Task { [folder, earlier = latest?.loading] in
            let previous = try? await earlier?.value
            return try await blocking {
                let listing = Self.list(folder)
                return if let previous, previous.listing == listing { previous } else { try Self.read(listing, folder) }
            }
        }
        latest = (loading, .now)
        return try await loading.value
    }

    private static func join(_ script: String, in snapshot: Snapshot) -> File {
        let text = JoinedScript.text(of: script) { path in
            snapshot.files[path].map { String(decoding: $0.content, as: UTF8.self) }
        }
        let content = Array(text.utf8)
        return File(content: content, gzipped: content.gzipped())
    }

    /// Puts the style sheets that one imports in their places, which saves round trips. They must all be in its own
    /// folder, where their relative addresses stay right, and import nothing themselves.
    private static func inliningImports(of path: String, among contents: [String: Data]) -> String? {
        let text = { (path: String) in contents[path].map { String(decoding: $0, as: UTF8.self) } }
        let folder = path.split(separator: "/").dropLast().map { "\($0)/" }.joined()
        let keyword = "@import \""
        var lines = text(path)?.components(separatedBy: "\n") ?? []
        for (index, line) in lines.enumerated() where line.hasPrefix(keyword) {
            let name = String(line.dropFirst(keyword.count).dropLast("\";".count))
            guard !name.contains("/"), let sheet = text(folder + name), !sheet.contains(keyword) else { return nil }
            lines[index] = sheet
        }
        return lines.joined(separator: "\n")
    }

    private static func list(_ folder: String) -> [Entry] {
        // In a checkout the manual is a symbolic link, which the listing of its parent does not follow.
        let paths = ["", "manual/"].flatMap { part in
            ((try? FileManager.default.subpathsOfDirectory(atPath: "\(folder)/\(part)")) ?? []).map { part + $0 }
        }
        return Set(paths).sorted().compactMap { path in
            var info = stat()
            guard path.split(separator: "/").allSatisfy({ String($0).isSafePathComponent }),
                stat("\(folder)/\(path)", &info) == 0, info.st_mode & S_IFMT == S_IFREG
            else { return nil }
            let changed = Double(info.st_ctim.tv_sec) + Double(info.st_ctim.tv_nsec) / 1e9
            return Entry(path: path, size: Int(info.st_size), changed: changed)
        }
    }

    private static func read(_ listing: [Entry], _ folder: String) throws -> Snapshot {
        var digest = SHA256()
        let contents = try listing.map { entry in
            let content = try Data(contentsOf: URL(fileURLWithPath: "\(folder)/\(entry.path)", isDirectory: false))
            digest.update(data: Array("\(entry.path) \(content.count)\n".utf8))
            digest.update(data: content)
            return (entry.path, content)
        }
        let hash = String(digest.finalize().hexadecimal.prefix(hashLength))
        let contentsByPath = Dictionary(uniqueKeysWithValues: contents)
        var files: [String: File] = [:]
        for (path, data) in contents {
            var content = Array(data)
            if path.hasSuffix(".html") {
                let page = String(decoding: content, as: UTF8.self)
                    .replacingOccurrences(of: "src=\"/static/js/", with: "src=\"/static/\(JoinedScript.folder)js/")
                content = Array(page.replacingOccurrences(of: "=\"/static/", with: "=\"/static/@\(hash)/").utf8)
            } else if path.hasSuffix(".css"), let sheet = inliningImports(of: path, among: contentsByPath) {
                content = Array(sheet.utf8)
            }
            let gzipped = [".woff2", ".png"].contains(where: path.hasSuffix) ? nil : content.gzipped()
            files[path] = File(content: content, gzipped: gzipped)
        }
        return Snapshot(hash: hash, files: files, listing: listing)
    }
}
