import ArgumentParser
import CommandSupport
import Foundation
import LabelStore

/// The options shared by commands that work on a server's database.
struct StoreOptions: ParsableArguments {
    @OptionGroup var location: DataFolderOptions

    @Flag(help: "Print JSON.")
    var json = false

    func withStore(_ body: (LabelStore) async throws -> Void) async throws {
        try await location.withStore(json: json, body)
    }

    /// Prints a result as JSON with the API's `snake_case` keys if `--json` is set, and otherwise as text.
    func show(_ result: @autoclosure () throws -> some Encodable, text: String) throws {
        print(json ? try CommandOutput.json(result(), keys: .convertToSnakeCase) : text)
    }
}
