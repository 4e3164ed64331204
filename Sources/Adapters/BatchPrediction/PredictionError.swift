import DurableFiles
import Glibc

/// A problem with the inputs or the output of a run. The message names the file and says what to do.
package struct PredictionError: Error {
    package let code: String
    package let message: String
    package let path: String?
    package let isDiskFull: Bool

    init(_ code: String, _ message: String, path: String? = nil, isDiskFull: Bool = false) {
        self.code = code
        self.message = message
        self.path = path
        self.isDiskFull = isDiskFull
    }

    /// The error for a system call that has just failed.
    static func unwritable(_ path: String) -> PredictionError {
        let code = errno
        return PredictionError(
            "unwritable",
            "\(path): cannot be written: \(SystemError.describe(code)); check that its folder exists, can be written to, "
                + "and has space", path: path, isDiskFull: SystemError.isDiskFull(code))
    }
}
