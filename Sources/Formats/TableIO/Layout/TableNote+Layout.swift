internal import QuorumCore

/// Notes about the rows around a table.
extension TableNote {
    static let noHeader = TableNote(
        .noHeader,
        "the first row looks like data, so the columns are numbered; if it names them, use \(option: .header)")

    static let counts = TableNote(
        .noHeader,
        "the first line holds counts and class names, not column names; it was left out, and the columns "
            + "are numbered")

    package static let rowNames = TableNote(
        .format, "each row has one cell more than the header, so the first column was read as row names")

    static func separator(_ name: Message, expected: Message) -> TableNote {
        TableNote(
            .separator,
            "cells are separated by \(name), not by \(expected); if that is wrong, name the separator with "
                + "\(option: .separator)"
        )
    }

    static func rivalSeparator(_ rival: Message, to chosen: Message) -> TableNote {
        TableNote(
            .separator,
            "cells were separated at \(chosen), but \(rival) give rows of equal length too; name the separator with "
                + "\(option: .separator)", doubt: .alternative)
    }

    static func repeatedHeaders(_ count: Int, firstLine: Int) -> TableNote {
        TableNote(.skippedLines, "\(rows(count)) left out for repeating the header, starting on line \(firstLine)")
    }

    static func rowsAbove(_ count: Int) -> TableNote {
        TableNote(
            .skippedLines, "\(rows(count)) left out above the table; if the first row is data, use \(option: .noHeader)"
        )
    }

    static func subheaderRows(_ count: Int) -> TableNote {
        TableNote(
            .skippedLines,
            "\(rows(count)) left out below the header, with units or descriptions; "
                + "if the first row is data, use \(option: .noHeader)")
    }

    static let answerKinds = TableNote(
        .headerRows,
        "the first row names the kinds of answers, as SurveyMonkey writes it, and was read as data; delete it from the file"
    )

    static func textBelow(_ count: Int) -> TableNote {
        TableNote(.skippedLines, "\(rows(count)) left out below the table: text, not data")
    }

    static func totals(line: Int) -> TableNote {
        TableNote(.skippedLines, "the last row, on line \(line), was left out because it holds totals")
    }

    static func shortRows(_ count: Int, firstLine: Int, hasHeader: Bool, areTorn: Bool) -> TableNote {
        let others: Message = hasHeader ? "the header" : "the others"
        let found: Message =
            count == 1
            ? "1 row has fewer cells than \(others), on line \(firstLine)"
            : "\(count) rows have fewer cells than \(others), the first on line \(firstLine)"
        let advice: Message = areTorn ? "; if line breaks have torn rows apart, quote the cells that hold them" : ""
        return TableNote(
            .missingCells, "\(found); the missing cells were read as empty\(advice)",
            doubt: areTorn ? .alternative : nil)
    }

    /// Whether the note is about short rows that may be the pieces of rows with unquoted line breaks.
    package var suspectsTornRows: Bool { code == .missingCells && doubt == .alternative }

    static func strayQuotes(_ rows: Int, firstLine: Int, file: String) -> TableNote {
        let found: Message =
            rows == 1
            ? "line \(firstLine) of \(file) has a stray quote"
            : "\(rows) rows of \(file) have a stray quote, the first on line \(firstLine)"
        return TableNote(
            .format,
            "\(found); it was read as the end of the quoted text and left out, as pandas does; double any quote "
                + "inside a field", doubt: .alternative)
    }

    /// Whether the note is about stray quotes inside quoted cells.
    package var reportsStrayQuotes: Bool { code == .format && doubt == .alternative }

    static func swallowedRows(line: Int, file: String) -> TableNote {
        TableNote(
            .skippedLines,
            "a quote in the row on line \(line) of \(file) seems to be unclosed, so later rows were read as part of "
                + "its cell; close or remove the quote", doubt: .omission)
    }

    static func longRows(_ count: Int) -> TableNote {
        TableNote(
            .skippedLines,
            "\(count) \(count == 1 ? "row has" : "rows have") more cells than there are columns, and the extra cells "
                + "were left out; quote cells that hold the separator")
    }

    static func headerRows(_ count: Int) -> TableNote {
        TableNote(.headerRows, "the header has \(count) rows; if the first row is data, use \(option: .noHeader)")
    }

    static func repeated(_ names: [String]) -> TableNote {
        let list = names.prefix(3).map { "'\($0)'" }.joined(separator: ", ") + (names.count > 3 ? " and others" : "")
        return TableNote(.repeatedName, "several columns are named \(list); the duplicates were numbered")
    }

    private static func rows(_ count: Int) -> Message { count == 1 ? "1 row was" : "\(count) rows were" }
}
