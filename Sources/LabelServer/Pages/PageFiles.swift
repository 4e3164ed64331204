// Swift attributes `stat` to the first C module that it loads with that header, which here is this one.
import CDispatch
import Crypto
import Foundation
import LabelServices
import QuorumCore

/// The files of the web pages, in memory.
///
/// Pages refer to the other files under `/static/@HASH/`, where the hash covers all of them. Browsers can then keep
/// those files for good, and still get new ones after an upgrade or an edit.
actor PageFiles {
    struct Snapshot: Sendable {
        let hash: String
        /// By their paths in the folder.
        let files: [String: Data]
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
    private static let compressedFormats = [".woff2", ".png", ".mp3"]

    private let folder: String
    private var catalogues: [String: (hash: String, translations: Translations)] = [:]
    private var gzippedFiles: [String: (hash: String, compressing: Task<[UInt8]?, any Error>)] = [:]
    private var latest: (loading: Task<Snapshot, any Error>, checkedAt: ContinuousClock.Instant)?

    init(folder: String) { self.folder = folder }

    /// Returns nil for a language that the pages do not have. A message without a translation has its English wording.
    func translations(into language: String) async throws -> Translations? {
        let snapshot = try await snapshot(checking: false)
        if let known = catalogues[language], known.hash == snapshot.hash { return known.translations }
        guard let translated = try Self.messages(in: language, of: snapshot) else { return nil }
        let english = try Self.messages(in: "en", of: snapshot) ?? [:]
        let templates = translated.merging(english) { translation, _ in translation }
        let translations = Translations(templates, isRightToLeft: language == "ar")
        catalogues[language] = (snapshot.hash, translations)
        return translations
    }

    /// Returns a file in gzip format, or nil if the file is missing or has a compressed format.
    ///
    /// A file is compressed when it is first asked for, because most files never are.
    func gzippedFile(at path: String, in snapshot: Snapshot) async throws -> [UInt8]? {
        if let known = gzippedFiles[path], known.hash == snapshot.hash { return try await known.compressing.value }
        guard let content = snapshot.files[path], !Self.compressedFormats.contains(where: path.hasSuffix) else {
            return nil
        }
        let compressing = Task<[UInt8]?, any Error> { try await blocking { [UInt8](content).gzipped() } }
        gzippedFiles[path] = (snapshot.hash, compressing)
        return try await compressing.value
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

    private static func messages(in language: String, of snapshot: Snapshot) throws -> [String: String]? {
        guard let content = snapshot.files["locales/messages/\(language).json"] else { return nil }
        return try JSONDecoder().decode([String: String].self, from: content)
    }

    private static func list(_ folder: String) -> [Entry] {
        // In a checkout the manual is a symbolic link, which the listing of its parent does not follow.
        let paths = ["", "manual/"].flatMap { part in
            ((try? FileManager.default.subpathsOfDirectory(atPath: "\(folder)/\(part)")) ?? []).map { part + $0 }
        }
        return Set(paths).sorted().compactMap { path in
            var info = stat()
            guard stat("\(folder)/\(path)", &info) == 0, info.st_mode & S_IFMT == S_IFREG else { return nil }
            let changed = Double(info.st_ctim.tv_sec) + Double(info.st_ctim.tv_nsec) / 1e9
            return Entry(path: path, size: Int(info.st_size), changed: changed)
        }
    }

    private static func read(_ listing: [Entry], _ folder: String) throws -> Snapshot {
        var digest = SHA256()
        var files: [String: Data] = [:]
        for entry in listing where entry.path.split(separator: "/").allSatisfy({ String($0).isSafePathComponent }) {
            let content = try Data(contentsOf: URL(fileURLWithPath: "\(folder)/\(entry.path)", isDirectory: false))
            digest.update(data: Array("\(entry.path) \(content.count)\n".utf8))
            digest.update(data: content)
            files[entry.path] = content
        }
        let hash = String(digest.finalize().hexadecimal.prefix(hashLength))
        for (path, content) in files where path.hasSuffix(".html") {
            let page = String(decoding: content, as: UTF8.self)
            files[path] = Data(page.replacingOccurrences(of: "=\"/static/", with: "=\"/static/@\(hash)/").utf8)
        }
        return Snapshot(hash: hash, files: files, listing: listing)
    }
}
