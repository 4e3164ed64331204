import LabelServices
import QuorumCore
import TableIO

/// The size of the labeled table, and how many of its texts each type of file has to change.
struct TableSummaryJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "TableSummary"

    /// The number of rows, without the header.
    private(set) var rows = 0
    /// The texts that look like formulas, and get an apostrophe in the CSV file.
    private(set) var escapedTexts = 0
    /// The texts that exceed Excel's 32,767 characters, and are shortened in the workbook.
    private(set) var longTexts = 0

    init(header: [String]) {
        escapedTexts = header.count(where: \.looksLikeFormula)
    }

    mutating func add(_ page: [[JSONTree]]) {
        rows += page.count
        for case .string(let text) in page.joined() {
            if text.looksLikeFormula { escapedTexts += 1 }
            if WorkbookWriter.isTooLong(text) { longTexts += 1 }
        }
    }
}
