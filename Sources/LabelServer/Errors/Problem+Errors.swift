import DurableFiles
import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import MediaStorage
import NIOCore
import NIOHTTP1
import QuorumCore
import _NIOFileSystem

extension Problem {
    /// Maps an error from a handler to a response. Returns nil for internal errors, which belong in the log only.
    init?(mapping error: any Error) {
        switch error {
        case let problem as Problem: self = problem
        case let error as DomainError: self.init(error)
        case let error as StoreError: self.init(error)
        case let error as MediaError: self.init(error)
        case let error as FileSystemError: self.init(error)
        case let error as FileError: self.init(error)
        case let error as ServerError where error.code == .dataFolder: self.init(.diskUnwritable)
        case let error as CocoaError: self.init(error)
        case is NIOTooManyBytesError:
            self.init(.contentTooLarge, "The request body is too large for this endpoint; send less data.")
        case is HTTPParserError:
            self.init(.badRequest, "The request was interrupted or is not well-formed HTTP; send it again.")
        case let error as any HTTPResponseError: self.init(error)
        case is CancellationError:
            self.init(.unavailable("The server is stopping; try again in a moment."))
        default: return nil
        }
    }

    private init(_ error: DomainError) {
        let status: HTTPResponse.Status =
            switch error.code {
            case .malformed: .badRequest
            case .invalid: .unprocessableContent
            case .tooLarge: .contentTooLarge
            case .checksumMismatch: .checksumMismatch
            case .unauthenticated: .unauthorized
            case .forbidden: .forbidden
            case .notFound: .notFound
            case .gone: .gone
            case .conflict: .conflict
            case .locked: .locked
            case .rateLimited: .tooManyRequests
            case .unavailable: .serviceUnavailable
            case .diskFull: .insufficientStorage
            case .providerMisconfigured: .badGateway
            case .failed: .internalServerError
            }
        self.init(status, error.message, code: "\(error.code)".snakeCased, field: error.field)
        headers[.retryAfter] = error.retryAfter.map { String($0.components.seconds) }
    }

    /// Returns nil for a corrupt database, which is an internal error.
    private init?(_ error: StoreError) {
        let status: HTTPResponse.Status
        switch error.code {
        case .notFound: status = .notFound
        case .conflict, .leaseExpired, .taskClosed: status = .conflict
        case .stale: status = .preconditionFailed
        case .forbidden: status = .forbidden
        case .gone: status = .gone
        case .quotaFull: status = .contentTooLarge
        case .invalid: status = .unprocessableContent
        case .unavailable:
            self.init(.unavailable("The database cannot be reached just now; try again in a moment."))
            return
        case .diskFull:
            self.init(.diskFull)
            return
        case .unlisted:
            // The database has committed an erasure or revocation, but writing it to the revocation log failed.
            self.init(
                .unavailable(
                    "The change was applied, but storage is not writable, so restored backups would not reflect "
                        + "it yet. The server keeps retrying; you do not need to repeat the request."))
            return
        case .corrupt: return nil
        }
        self.init(status, error.message, code: "\(error.code)".snakeCased, field: error.field)
    }

    /// Omits the details of storage failures, which are logged for the operator.
    private init(_ error: MediaError) {
        switch error.code {
        case .missing: self.init(.notFound("There is no such file."))
        case .full: self.init(.diskFull)
        case .unreachable:
            self.init(.unavailable("File storage cannot be reached just now; try again in a moment."))
        case .refused, .noBucket, .clock, .settings, .failed:
            self.init(
                .unavailable(
                    "File storage rejected the server's request; ask the operator to check the log, then try again."))
        }
    }

    private init?(_ error: FileSystemError) {
        let errno = (error.cause as? FileSystemError.SystemCallError)?.errno
        if error.code == .resourceExhausted || errno == .noSpace || errno == .diskQuotaExceeded {
            self.init(.diskFull)
        } else if let errno, [.readOnlyFileSystem, .ioError, .permissionDenied, .notPermitted].contains(errno) {
            self.init(.diskUnwritable)
        } else {
            return nil
        }
    }

    private init?(_ error: FileError) {
        switch error.code {
        case .full: self.init(.diskFull)
        case .unwritable: self.init(.diskUnwritable)
        // The server chooses its own paths, so an unusable destination is an internal error.
        case .occupied, .nameless: return nil
        }
    }

    private init?(_ error: CocoaError) {
        switch error.code {
        case .fileWriteOutOfSpace: self.init(.diskFull)
        case .fileWriteVolumeReadOnly, .fileWriteNoPermission, .fileWriteUnknown: self.init(.diskUnwritable)
        default: return nil
        }
    }

    private init(_ error: any HTTPResponseError) {
        switch error.status {
        case .notFound: self.init(.notFound, "There is nothing at this address.")
        case .contentTooLarge:
            self.init(.contentTooLarge, "The request body is too large for this endpoint; send less data.")
        default: self.init(error.status, Message(verbatim: (error as? HTTPError)?.body ?? error.status.reasonPhrase))
        }
    }
}

extension HTTPResponse.Status {
    /// RFC 4918, section 11.3.
    fileprivate static let locked = HTTPResponse.Status(code: 423, reasonPhrase: "Locked")
    /// Defined by the checksum extension of tus.
    fileprivate static let checksumMismatch = HTTPResponse.Status(code: 460, reasonPhrase: "Checksum Mismatch")
    /// RFC 4918, section 11.5.
    static let insufficientStorage = HTTPResponse.Status(code: 507, reasonPhrase: "Insufficient Storage")
}
