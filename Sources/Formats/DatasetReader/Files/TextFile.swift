internal import Foundation
internal import QuorumCore
internal import TableIO

/// Reads small text files, such as a README or a word list.
package enum TextFile {
    /// Splits text at LF and CRLF only, not at other Unicode line breaks.
    package static func lines(of text: String) -> [Substring] {
        text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map { line in
            Substring(line.last == 0x0D ? line.dropLast() : line)
        }
    }

    /// Also splits at CR, if that is the text's only line break.
    package static func lines(ofAnyPlatform text: String) -> [Substring] {
        guard !text.utf8.contains(0x0A) else { return lines(of: text) }
        return text.utf8.split(separator: 0x0D, omittingEmptySubsequences: false).map(Substring.init)
    }

    package static func text(_ path: String) throws(DatasetError) -> String {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw DatasetError("unreadable", path, "there is no such file, or it cannot be read; check the path")
        }
        guard let text = String(data: data, encoding: .utf8) else {
            throw DatasetError("not_utf8", path, "the file is not UTF-8; save it as UTF-8")
        }
        return text
    }

    /// Reads a file in any encoding and compression that a table may have. An empty file is an empty text.
    package static func decoded(_ path: String, encoding: String?) throws(DatasetError) -> String {
        try read(path, encoding: encoding).text
    }

    /// Reads a file as a column with a cell for each line.
    static func column(_ name: String, ofLinesIn path: String, encoding: String?) throws(DatasetError) -> Column {
        var lines = lines(of: try decoded(path, encoding: encoding))
        if lines.last?.isEmpty == true { lines.removeLast() }
        return Column(name: name, storage: .utf8(UTF8Column(lines.map(String.init))))
    }

    /// The same text, unless decoding would lose any of it.
    package static func intact(_ path: String, encoding: String?) throws(DatasetError) -> String {
        let (text, _, damagedLine) = try decode(path, encoding: encoding)
        guard let damagedLine else { return text }
        throw DatasetError(
            "encoding", path,
            "line \(damagedLine) has bytes that are not UTF-8; correct it, or give \(option: .encoding)")
    }

    /// The same text, with notes on a guessed encoding and on bytes that are no characters.
    static func read(_ path: String, encoding: String?) throws(DatasetError) -> (
        text: String, notes: [TableNote], encoding: String?
    ) {
        let (text, table, damagedLine) = try decode(path, encoding: encoding)
        guard let damagedLine else { return (text, table.notes, table.encoding) }
        let note: Message = "bytes that are not UTF-8 were replaced by �, the first on line \(damagedLine)"
        return (text, table.notes + [TableNote(.encoding, note)], table.encoding)
    }

    private static func decode(
        _ path: String, encoding: String?
    ) throws(DatasetError) -> (text: String, table: Table, damagedLine: Int?) {
        do {
            let table = try TableReader.readText(path, encoding: encoding)
            let text = table.columns[0].text(0) ?? ""
            guard case .utf8(let raw) = table.columns[0].storage, text.utf8.contains(0xEF),
                !text.utf8.elementsEqual(raw.bytes)
            else { return (text, table, nil) }
            let line = zip(text.utf8, raw.bytes).lazy.prefix { $0 == $1 }.count { $0.0 == 0x0A } + 1
            return (text, table, line)
        } catch {
            guard error.code != .empty else { return ("", Table(columns: []), nil) }
            throw DatasetError(error.code.rawValue, error.path, error.reason, isDiskFull: error.isDiskFull)
        }
    }
}
