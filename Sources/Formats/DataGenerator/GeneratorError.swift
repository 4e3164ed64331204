internal import DatasetReader
internal import DurableFiles
internal import TableIO

/// Why data cannot be generated.
package struct GeneratorError: Error, CustomStringConvertible {
    package let code: String
    /// The file or folder that caused the error, if any.
    package let path: String?
    /// Where the problem is, what it is, and what to do about it.
    package let description: String

    init(_ code: String, _ description: String, path: String? = nil) {
        self.code = code
        self.path = path
        self.description = description
    }

    /// Converts any error that this module throws. Returns nil for other errors.
    package init?(_ error: any Error) {
        switch error {
        case let error as GeneratorError: self = error
        case let error as DatasetError:
            self.init(error.code, error.description, path: error.path.hasPrefix("--") ? nil : error.path)
        case let error as TableError: self.init(error.code.rawValue, error.description, path: error.path)
        case let error as FileError:
            self.init(error.code == .occupied ? "occupied" : "unwritable", error.description, path: error.path)
        default: return nil
        }
    }
}
