internal import DatasetReader
internal import TableIO

/// A time that a table spreads over the columns `year`, `month`, and perhaps `day` and `hour`.
struct CalendarColumns {
    private static let units = [["year", "yr"], ["month", "mnth"], ["day"], ["hour", "hr"]]
    /// They make a number such as 20250131.23.
    private static let weights = [10_000, 100, 1, 0.01]

    let parts: [String]

    /// Nil without a year and a month.
    init?(among names: [String]) {
        parts = Self.units.map { unit in names.first { unit.contains(ColumnName.snakeCased($0)) } }
            .prefix { $0 != nil }.compactMap { $0 }
        guard parts.count >= 2 else { return nil }
    }

    /// What reports call the time.
    var name: String { parts.joined(separator: " + ") }

    fileprivate func column(in table: Table) -> Column? {
        var times = [Double](repeating: parts.count == 2 ? 1 : 0, count: table.rowCount)
        for (part, weight) in zip(parts, Self.weights) {
            guard let numbers = table[part]?.asNumbers() else { return nil }
            for row in times.indices { times[row] += numbers[row] * weight }
        }
        return Column(name: name, storage: .float64(times), validity: times.map(\.isFinite))
    }
}

extension Table {
    /// The column of that name, which may be that of `CalendarColumns`. It is empty if they do not hold numbers.
    func times(_ name: String) -> Column {
        self[name] ?? CalendarColumns(among: name.split(separator: " + ").map(String.init))?.column(in: self)
            ?? Column(nulls: rowCount, name: name)
    }
}
