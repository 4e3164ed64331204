internal import Foundation
internal import MediaStorage
internal import QuorumCore
internal import TableIO

/// Where an export should go. Creating a plan checks its settings without contacting anyone.
package struct PublishPlan: Sendable {
    enum Output: Sendable {
        case folder(String)
        case archive(String, ArchiveType)
        case s3(S3Settings)
    }

    let output: Output?
    let hub: HubSettings?
    /// Whether the repository may be public.
    package var allowsPublic = false
    /// Where to write the export's description for MLflow.
    package var mlflowFile: String?
    /// Where to write a `.dvc` file that tracks the export.
    package var dvcFile: String?

    /// - Parameters:
    ///   - out: A folder, a `.zip` or `.tar` file, or `s3://BUCKET/PREFIX`.
    ///   - repository: `OWNER/NAME` on the Hugging Face Hub.
    /// - Throws: `PublishError` or `MediaError`.
    package init(out: String?, repository: String?, environment: [String: String]) throws {
        output = try out.map { try Output($0, environment: environment) }
        hub = try repository.map { try HubSettings(repository: $0, environment: environment) }
    }

    /// The repository's web page.
    package var repositoryURL: String? { hub?.webURL }
}

extension PublishPlan.Output {
    fileprivate init(_ out: String, environment: [String: String]) throws {
        func unsupported(_ what: String) -> PublishError {
            PublishError(
                .invalidSettings, "--out", "\(what) are not supported",
                remedy:
                    "give a folder, a local .zip or .tar file, or s3://BUCKET/PREFIX, or use \(option: .push) for the "
                    + "Hub"
            )
        }
        let name = out.lowercased()
        let type = ArchiveType.allCases.first { name.hasSuffix("." + $0.rawValue) }
        guard type != nil || Archive.fileExtension(of: name) == nil else { throw unsupported("compressed archives") }
        if name.hasPrefix("s3://") {
            guard type == nil else { throw unsupported("archives in S3") }
            self = .s3(try MediaSettings.s3Settings(out, option: "--out", environment: environment))
        } else if let separator = out.range(of: "://"), !out[..<separator.lowerBound].contains("/") {
            throw unsupported("\(out[..<separator.upperBound]) URLs")
        } else {
            self = type.map { .archive(out, $0) } ?? .folder(out)
        }
    }
}
