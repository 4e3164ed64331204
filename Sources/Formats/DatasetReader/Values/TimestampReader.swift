package import QuorumCore
package import TableIO

/// Reads points in time in the forms that a column of dates may have. A time without a zone is UTC.
package struct TimestampReader {
    package enum Failure: Error {
        case notATime
        /// The column does not show whether the day or the month comes first.
        case ambiguous
    }

    private var orders: Set<LocalisedDate.Order> = []

    package init() {}

    /// Learns the order of day and month from a column, or from its next batch.
    package mutating func study(_ column: Column) {
        column.asText().withCells { cells in
            for row in 0..<column.count where !cells[row].isEmpty && ISO8601Cell(cells[row]) == nil {
                if let date = LocalisedDate(cells[row]) { orders.insert(date.order) }
            }
        }
    }

    package func timestamp(_ text: String) throws(Failure) -> Timestamp {
        if let timestamp = Timestamp(iso8601: text) { return timestamp }
        guard let value = try dateTime(text), value.hasDate else { throw .notATime }
        return Timestamp(milliseconds: Int64((value.seconds * 1000).rounded()))
    }

    private func dateTime(_ text: String) throws(Failure) -> DateTimeValue? {
        if let number = Double(text.replacing(",", with: ".")) {
            return NumericTime(NumberRange([number]))?.dateTime(number)
        }
        let bytes = Array(text.utf8)
        guard !bytes.isEmpty else { return nil }
        if let cell = bytes.withUnsafeBytes({ ISO8601Cell($0) }) { return cell.dateTime }
        guard let date = bytes.withUnsafeBytes({ LocalisedDate($0) }), date.order != .yearMonth else { return nil }
        let (dayFirst, monthFirst) = (date.dateTime(isDayFirst: true), date.dateTime(isDayFirst: false))
        switch (orders.contains(.dayMonthYear), orders.contains(.monthDayYear)) {
        case (true, false): return dayFirst
        case (false, true): return monthFirst
        case _ where dayFirst == monthFirst || date.order == .ambiguousWithDots: return dayFirst
        default: throw .ambiguous
        }
    }
}
