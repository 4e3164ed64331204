/// Options for reading a table. Those left nil are detected from the file's name and content.
public struct TableOptions: Hashable, Sendable {
    public var format: TableFormat?
    /// The field separator of a delimited file.
    public var separator: UInt8?
    /// Whether the first row of a delimited text or a sheet names the columns.
    public var hasHeader: Bool?
    /// The text encoding, such as `windows-1252`.
    public var encoding: String?
    /// The name or one-based number of a workbook's sheet.
    public var sheet: String?
    /// The file name used to detect the format, if it differs from the path.
    public var name: String?
    /// The name by which the user knows the file, for notes that name it. Nil if that is the path.
    package var displayName: String?
    /// The file to read from a zip archive that holds several.
    package var member: String?
    /// Whether rows of a delimited file may have too few or too many cells. Missing cells are null; extra cells are
    /// dropped.
    public var allowsRaggedRows = false
    /// The columns for which to compute `Column.sourceOffsets`. Names match ignoring case and surrounding whitespace.
    ///
    /// In JSON, non-string values in these columns become null.
    public var locatedColumns: Set<String> = []
    /// A column of embeddings. Parquet's and Arrow's lists of floats in it become nested binary cells of 32-bit floats.
    package var vectorColumn: String?

    public init(
        format: TableFormat? = nil, separator: UInt8? = nil, hasHeader: Bool? = nil, encoding: String? = nil,
        sheet: String? = nil
    ) {
        self.format = format
        self.separator = separator
        self.hasHeader = hasHeader
        self.encoding = encoding
        self.sheet = sheet
    }
}

extension TableOptions {
    /// The separator that a single character or its name stands for.
    package static func separator(named text: String) -> UInt8? {
        let named: [String: Character] = [
            "tab": "\t", "\\t": "\t", "comma": ",", "semicolon": ";", "pipe": "|", "space": " ",
        ]
        let byte = (named[text.lowercased()] ?? (text.count == 1 ? text.first : nil))?.asciiValue
        return byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\n") ? nil : byte
    }
}
