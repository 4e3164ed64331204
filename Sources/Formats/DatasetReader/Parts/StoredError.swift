internal import QuorumCore

/// A `DatasetError` in a plan or a summary.
struct StoredError: Codable, Sendable {
    private let code: String
    private let path: String
    private let message: String

    init(_ error: DatasetError) { (code, path, message) = (error.code, error.path, error.message) }

    var error: DatasetError { DatasetError(code, path, message) }
}
