internal import Foundation
internal import Glibc

/// Thread-safe access to the C library's error messages.
package enum SystemError {
    package static var last: String { describe(errno) }

    package static func describe(_ code: CInt) -> String {
        var buffer = [CChar](repeating: 0, count: 256)
        guard strerror_r(code, &buffer, buffer.count) == 0 else { return "error \(code)" }
        return String(decoding: buffer.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }

    /// Whether an `errno` means that the disk or the user's quota is full.
    package static func isDiskFull(_ code: CInt) -> Bool { code == ENOSPC || code == EDQUOT }

    /// The same for an error of this module or of Foundation.
    package static func isDiskFull(_ error: any Error) -> Bool {
        if let error = error as? FileError { return error.code == .full }
        if let error = error as? CocoaError { return error.code == .fileWriteOutOfSpace }
        let error = error as NSError
        return error.domain == NSCocoaErrorDomain && error.code == CocoaError.Code.fileWriteOutOfSpace.rawValue
    }
}
