internal import Crypto
internal import Foundation
internal import MediaStorage
internal import QuorumCore
internal import YAMLFiles

/// A `.dvc` file as `dvc add` writes it for a local export, or `dvc import-url` for one in S3.
struct DVCFile: Encodable {
    private struct Output: Encodable {
        let md5: String
        let size: Int64
        let nfiles: Int?
        let hash = "md5"
        let path: String
    }

    private var frozen: Bool?
    private var deps: [[String: String]]?
    private let outs: [Output]
    private let desc: String
    private let meta: [String: String]

    /// - Parameters:
    ///   - path: Where the file will be. Its paths are relative to that folder.
    ///   - copy: An archive or S3 prefix to track instead of the export's folder.
    init(at path: String, tracking export: LocalExport, copy: ExportLocation?, address: String) async throws {
        let file = URL(fileURLWithPath: path)
        switch copy {
        case .archive(let archive):
            let size = try await FilePart.size(of: archive)
            let md5 = try await FilePart(path: archive, length: size).md5().hexadecimal
            outs = [Output(md5: md5, size: size, nfiles: nil, path: Self.path(to: archive, from: file))]
        case .s3(let url):
            frozen = true
            deps = [["path": url, "hash": "md5"]]
            outs = [try await Self.folder(of: export, path: file.deletingPathExtension().lastPathComponent)]
        case .folder, .hub, nil:
            outs = [try await Self.folder(of: export, path: Self.path(to: export.folder, from: file))]
        }
        let identity = export.identity
        desc = identity.title
        meta = [
            "name": identity.project, "version": identity.version, "version_digest": identity.digest,
            "format": identity.format, "address": address,
        ]
    }

    func yaml() throws -> String { try YAMLNode.yaml(encoding: self) }

    /// DVC names a folder by the MD5 of its file list, spaced as by Python's `json.dumps`. An export's paths are ASCII.
    private static func folder(of export: LocalExport, path: String) async throws -> Output {
        var entries: [String] = []
        for file in export.files.sorted(by: { $0.path < $1.path }) {
            let md5 = try await FilePart(path: export.localPath(of: file), length: file.bytes).md5().hexadecimal
            entries.append("{\"md5\": \"\(md5)\", \"relpath\": \(try file.path.jsonLine())}")
        }
        let md5 = Insecure.MD5.hash(data: Array("[\(entries.joined(separator: ", "))]".utf8)).hexadecimal
        return Output(md5: md5 + ".dir", size: export.totalBytes, nfiles: entries.count, path: path)
    }

    /// The path of `target` relative to the folder that contains `file`.
    private static func path(to target: String, from file: URL) -> String {
        let start = file.standardizedFileURL.pathComponents.dropLast()
        let end = URL(fileURLWithPath: target).standardizedFileURL.pathComponents
        let shared = zip(start, end).prefix { $0.0 == $0.1 }.count
        return (Array(repeating: "..", count: start.count - shared) + end[shared...]).joined(separator: "/")
    }
}
