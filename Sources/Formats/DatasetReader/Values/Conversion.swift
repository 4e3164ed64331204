/// How the cells of one text column change. Arrays have one element for each table.
enum Conversion: Codable, Sendable {
    /// Brings formatted numbers into plain form.
    struct Rewriting: Codable, Sendable {
        let formats: [NumberFormat]
        /// Words that mark missing values, besides the usual ones.
        let missing: Set<String>
    }

    case unchanged
    /// The column stays text, with nulls for missing values in the marked tables.
    case missing(MissingCells, isMarked: [Bool])
    /// The cells are numbers, after the rewriting if there is one. A table whose type is nil does not change.
    case numbers(Rewriting?, types: [StorageType?])
    case dates(DateConversion)
    case booleans
}
