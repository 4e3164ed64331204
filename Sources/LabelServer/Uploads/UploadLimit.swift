import LabelServices
import QuorumCore

/// The maximum size of an uploaded file.
struct UploadLimit: Sendable {
    let bytes: Int64

    /// - Throws: `DomainError` if `length` exceeds the limit.
    func check(_ length: Int64) throws {
        guard length <= bytes else {
            throw DomainError(
                .tooLarge,
                "The file is larger than the \(bytes) bytes this server accepts; "
                    + "send a smaller one, or have its operator raise \(option: .maxUpload).")
        }
    }

    static func empty(_ field: String) -> DomainError {
        DomainError.invalid(field, "The file is empty (0 bytes); choose a file with content.")
    }
}
