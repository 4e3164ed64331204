internal import Foundation
internal import Importer
internal import QuorumCore
internal import TableIO

/// What an API call or an upload asks of `quorum import`.
///
/// `options` declares each option once, for the API's parameters and for the command's arguments. Whether the import may
/// read local files, who acts, and its limits are no options: the server decides those.
package struct ImportRequest: Sendable {
    package struct Option: Sendable {
        package enum Value: Sendable {
            case text
            case choice([String])
            case integer(ClosedRange<Int>)
            /// `true` or `false`. The argument is given only for `true`.
            case flag
            /// The same, with `--no-` for `false`.
            case invertibleFlag
            /// Texts that are separated by commas. The argument is repeated.
            case list(choices: [String]?)
            /// A JSON object of texts. The argument is repeated, as `NAME=VALUE`.
            case pairs
        }

        /// The name of the API's parameter.
        package let name: String
        package let value: Value
        /// The name of the command's option.
        let argument: String

        fileprivate init(_ name: String, _ value: Value = .text, argument: String? = nil) {
            (self.name, self.value, self.argument) = (name, value, argument ?? name.replacing("_", with: "-"))
        }
    }

    private static let subjects = ImportSubject.allCases.map(\.rawValue)
    private static let roles = ImportRole.renamable.map(\.rawValue)
    private static let maxLength = 255
    /// These are stored with the file or its predictions.
    private static let maxNameLength = 200

    private static let format = Option("format", .choice(ImportFormat.textNames))
    private static let fileOptions = [
        Option("sheet"), Option("separator"), Option("encoding"), Option("header", .invertibleFlag),
    ]

    /// Those that say how to read the file.
    package static let previewOptions = [format] + fileOptions

    package static let options: [Option] =
        [Option("as", .choice(subjects)), format, Option("model")]
        + roles.map { Option("\($0)_column", argument: $0 == "model" ? "model-column" : $0.replacing("_", with: "-")) }
        + [
            Option("ignore", .list(choices: roles)), Option("keep_table", .flag),
            Option("cut", .choice(["pauses", "whole", "lines", "segments", "speakers"])), Option("recording"),
            Option("author"),
            Option("tiers", .list(choices: nil), argument: "tier"), Option("translation", .flag),
            Option("channels", .choice(["mix", "split"])), Option("stream", .integer(Cutting.streams)),
            Option("group", argument: "file-group"), Option("language"),
            Option("licence"), Option("consent"), Option("form_columns", .pairs, argument: "column"),
            Option("users", .pairs, argument: "user"), Option("dry_run", .flag),
        ] + fileOptions

    package let filename: String
    /// The arguments of `quorum import`. They hold names, so they must not be passed where other users can list them.
    package private(set) var arguments: [String] = []

    /// - Parameter values: By the names of the options.
    /// - Throws: `DomainError` that names the invalid one.
    package init(filename: String, _ values: [String: String] = [:]) throws {
        self.filename = try FieldRules.name(filename, field: "filename", maxLength: Self.maxLength)
        for option in Self.options {
            if let text = values[option.name] { arguments += try Self.arguments(for: option, text) }
        }
    }

    package var isDryRun: Bool { arguments.contains("--dry-run") }

    private static func arguments(for option: Option, _ text: String) throws -> [String] {
        let (field, argument) = (option.name, "--" + option.argument)
        func checked(_ text: String, among choices: [String]?) throws -> String? {
            guard let choices else {
                let limit = ["recording", "tiers"].contains(field) ? maxLength : maxNameLength
                return try FieldRules.optionalName(text, field: field, maxLength: limit)
            }
            return try FieldRules.choice(text, field: field, from: choices.map(Choice.init(rawValue:))).rawValue
        }
        switch option.value {
        case .text where field == "separator":
            guard !text.containsNUL, TableOptions.separator(named: text) != nil else {
                throw DomainError.invalid(field, "\"separator\" must be one character, or a name such as tab.")
            }
            return ["\(argument)=\(text)"]
        case .text: return try checked(text, among: nil).map { ["\(argument)=\($0)"] } ?? []
        case .choice(let choices):
            let choice = try checked(text, among: choices) ?? ""
            // The command has flags for the ways to cut that need no transcript.
            let flags = field == "cut" ? ["pauses": [], "whole": ["--whole"], "lines": ["--lines"]] : [:]
            return flags[choice] ?? ["\(argument)=\(choice)"]
        case .integer(let range):
            return ["\(argument)=\(try FieldRules.integer(parsing: text, field: field, in: range))"]
        case .flag: return try checked(text, among: ["true", "false"]) == "true" ? [argument] : []
        case .invertibleFlag:
            return try checked(text, among: ["true", "false"]) == "true" ? [argument] : ["--no-" + option.argument]
        case .list(let choices):
            return try text.split(separator: ",").compactMap { try checked(String($0), among: choices) }.map {
                "\(argument)=\($0)"
            }
        case .pairs:
            guard let pairs = try? JSONDecoder().decode([String: String].self, from: Data(text.utf8)) else {
                throw DomainError.invalid(
                    field,
                    field == "users"
                        ? "Give a JSON object with the name of an account for each annotator in the file."
                        : "Give a JSON object with the name of a column for each field or question.")
            }
            return try pairs.sorted { $0.key < $1.key }.map { pair in
                let sides = try [pair.key, pair.value].map {
                    try FieldRules.name($0, field: field, maxLength: maxNameLength)
                }
                return "\(argument)=" + sides.joined(separator: "=")
            }
        }
    }

    private struct Choice: RawRepresentable {
        let rawValue: String
    }
}
