/// An error that ends a command. A command prints it, and a server reads it back from its child process.
package struct CommandFailure: Error, CustomStringConvertible {
    /// What has to change for another attempt to succeed.
    package enum Blame: String, Codable, Sendable {
        /// The user's data or options. The message may quote them.
        case input
        case diskFull = "disk_full"
        /// The database, the storage or the program.
        case service

        fileprivate init(code: String) {
            switch code {
            case "disk_full", "media_full": self = .diskFull
            case "store", "unwritable": self = .service
            default: self = code.hasPrefix("media_") ? .service : .input
            }
        }
    }

    package let code: String
    package var blame: Blame
    package var message: Message
    /// The file or folder that caused the error, if any.
    package let path: String?
    /// The one-based row and the column, for an error in a table.
    package var row: Int?
    package var field: String?
    /// The quality gate's findings, if they stopped an export.
    package var gate: (any Encodable & Sendable)?
    package var exitCode: Int32

    /// For what only users of the command line see.
    package init(_ code: String, _ message: String, path: String? = nil, exitCode: Int32 = 2) {
        self.init(code, explanation: Message(verbatim: message), path: path, exitCode: exitCode)
    }

    /// For what may also reach a page, through a child process of the server.
    package init(_ code: String, explanation: Message, path: String? = nil, exitCode: Int32 = 2) {
        self.exitCode = exitCode
        self.code = code
        self.path = path
        blame = Blame(code: code)
        message = explanation
    }

    package var description: String { message.text }

    /// A copy whose exit code is 128 plus the signal's number, as in shells, if there was a signal.
    package func stopped(by signal: Int32?) -> CommandFailure {
        var failure = self
        if let signal { failure.exitCode = 128 + signal }
        return failure
    }
}

extension CommandFailure: Codable {
    private enum CodingKeys: String, CodingKey { case code, blame, message, path, row, field, gate }

    /// Reads everything but `gate`, whose type only the caller of an export knows.
    package init(from decoder: any Decoder) throws {
        let values = try decoder.container(keyedBy: CodingKeys.self)
        let code = try values.decode(String.self, forKey: .code)
        let message = try values.decode(Message.self, forKey: .message)
        let path = try values.decodeIfPresent(String.self, forKey: .path)
        self.init(code, explanation: message, path: path)
        if let reported = try values.decodeIfPresent(Blame.self, forKey: .blame) { blame = reported }
        row = try values.decodeIfPresent(Int.self, forKey: .row)
        field = try values.decodeIfPresent(String.self, forKey: .field)
    }

    /// Only a server gets `blame`. It is no part of the documented output.
    package func encode(to encoder: any Encoder) throws {
        var values = encoder.container(keyedBy: CodingKeys.self)
        try values.encode(code, forKey: .code)
        if Surface.current == .server { try values.encode(blame, forKey: .blame) }
        try values.encode(message, forKey: .message)
        try values.encodeIfPresent(path, forKey: .path)
        try values.encodeIfPresent(row, forKey: .row)
        try values.encodeIfPresent(field, forKey: .field)
        if let gate { try values.encode(gate, forKey: .gate) }
    }
}
