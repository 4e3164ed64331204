package import ArgumentParser
import DataMeasures
import DatasetReader
package import TableIO

/// Options that override what is detected about a table file.
package struct FileOptions: ParsableArguments {
    @Flag(
        inversion: .prefixedNo,
        help: "Whether the first row contains column names (default: detected).")
    package var header: Bool?

    @Option(
        help: ArgumentHelp(
            "The field delimiter: a single character, or tab, comma, semicolon, pipe or space.",
            valueName: "character"),
        transform: FileOptions.byte)
    package var separator: UInt8?

    @Option(help: ArgumentHelp("The text encoding, such as windows-1252.", valueName: "name"))
    package var encoding: String?

    @Option(help: ArgumentHelp("The sheet of a workbook, by its name or its number from 1.", valueName: "sheet"))
    package var sheet: String?

    package init() {}

    package var tables: TableOptions {
        TableOptions(separator: separator, hasHeader: header, encoding: encoding, sheet: sheet)
    }

    private static func byte(_ text: String) throws -> UInt8 {
        guard let byte = TableOptions.separator(named: text) else {
            throw ValidationError("--separator: '\(text)' is not a single character; use one such as ';', or tab")
        }
        return byte
    }
}
