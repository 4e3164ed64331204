internal import TableIO

/// Parses ISO 8601 cells that include a date.
package enum TimeParser {
    /// Returns seconds since the Unix epoch, or nil if the cell is not a date.
    package static func parse(_ cell: UnsafeRawBufferPointer) -> Double? {
        guard let dateTime = ISO8601Cell(cell)?.dateTime, dateTime.hasDate else { return nil }
        return dateTime.seconds
    }
}
