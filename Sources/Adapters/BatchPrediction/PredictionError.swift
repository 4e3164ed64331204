import DurableFiles

/// A problem with the inputs or the output of a run. The message names the file and says what to do.
package struct PredictionError: Error {
    package let code: String
    package let message: String
    package let path: String?

    init(_ code: String, _ message: String, path: String? = nil) {
        self.code = code
        self.message = message
        self.path = path
    }

    /// The error for a system call that has just failed.
    static func unwritable(_ path: String) -> PredictionError {
        PredictionError(
            "unwritable",
            "\(path): cannot be written: \(SystemError.last); check that its folder exists, can be written to, "
                + "and has space", path: path)
    }
}
