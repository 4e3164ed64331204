internal import CoreAlgorithms
package import TableIO

/// A dictionary encoding of a column, shared across several tables: each distinct value gets an integer code.
///
/// Cells are equal if their text is. Numbers of the same type are compared without formatting them.
package struct ValueCodes: Sendable {
    /// The code of each row, per table; -1 for nulls.
    package let codes: [[Int32]]
    private let columns: [Column]
    /// The first occurrence of each value.
    private let locations: [Location]

    package struct Location: Sendable {
        let table: Int32
        let row: Int32
    }

    package var count: Int { locations.count }

    /// - Complexity: O(*n*) expected in the bytes of the cells.
    package init(_ columns: [Column]) {
        if case let dictionaries = columns.compactMap(\.dictionary), !columns.isEmpty,
            dictionaries.count == columns.count
        {
            self.init(columns, joining: dictionaries)
        } else {
            self.init(encoding: columns)
        }
    }

    private init(_ columns: [Column], joining dictionaries: [CellDictionary]) {
        let distinct = ValueCodes(encoding: zip(columns, dictionaries).map { $0.rows($1.firstRows) })
        self.columns = distinct.columns
        locations = distinct.locations
        codes = zip(dictionaries, distinct.codes).map { own, shared in
            .tabulating(own.codes.count) { shared[Int(own.codes[$0])] }
        }
    }

    private init(encoding columns: [Column]) {
        var index = ValueIndex()
        if let words = CellBitPatterns.common(columns) {
            codes = index.codes(of: columns, words: words)
            self.columns = columns
        } else {
            let texts = columns.map { column in
                Column(name: column.name, storage: .utf8(column.asText()), validity: column.validity)
            }
            codes = index.codes(ofTexts: texts)
            self.columns = texts
        }
        locations = index.locations
    }

    private init(codes: [[Int32]], columns: [Column], locations: [Location]) {
        self.codes = codes
        self.columns = columns
        self.locations = locations
    }

    package func value(_ code: Int32) -> String {
        let location = locations[Int(code)]
        let column = columns[Int(location.table)]
        let row = Int(location.row)
        guard case .utf8(let text) = column.storage else { return column.text(row) ?? "" }
        return text.withCells { String(decoding: $0[scattered: row], as: UTF8.self) }
    }

    /// Calls `body` with the bytes of a value.
    package func withValue<Result>(_ code: Int32, _ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        let location = locations[Int(code)]
        guard case .utf8(let text) = columns[Int(location.table)].storage else {
            return Array(value(code).utf8).withUnsafeBytes(body)
        }
        return text.withCells { body($0[Int(location.row)]) }
    }

    /// Calls `body` with each code and its value. Faster than calling `withValue` in a loop.
    package func forEachValue(in range: Range<Int>? = nil, _ body: (Int, UnsafeRawBufferPointer) -> Void) {
        let texts = columns.compactMap { column in
            if case .utf8(let text) = column.storage { text } else { nil }
        }
        guard texts.count == columns.count else {
            for code in range ?? 0..<count { withValue(Int32(code)) { body(code, $0) } }
            return
        }
        UTF8Column.withCells(texts) { cells in
            for code in range ?? 0..<count { body(code, cells[Int(locations[code].table)][Int(locations[code].row)]) }
        }
    }

    /// The values of all codes, in the type in which they are compared.
    package var values: Column {
        var rows = [[Int]](repeating: [], count: columns.count)
        for location in locations { rows[Int(location.table)].append(Int(location.row)) }
        var next = rows.reduce(into: [0]) { $0.append($0.last! + $1.count) }
        let order = locations.map { location in
            defer { next[Int(location.table)] += 1 }
            return next[Int(location.table)]
        }
        let joined = Column.joined(zip(columns, rows).map { $0.rows($1) })
        return count == 0 ? columns[0].rows([]) : joined.rows(order)
    }

    /// The number of rows in `table` with each code.
    package func counts(table: Int) -> [Int] {
        Array(count: count) { counts in
            counts.initialize(repeating: 0)
            for code in codes[table] where code >= 0 { counts[Int(code)] += 1 }
        }
    }

    /// The codes with the highest `counts`, with ties ordered by value.
    package func mostFrequent(_ counts: [Int], limit: Int, minCount: Int = 1) -> [Int32] {
        var list = MostFrequentValues(limit: limit, atLeast: minCount)
        for code in 0..<Int32(count) where counts[Int(code)] >= minCount {
            list.offer(code, count: counts[Int(code)], value)
        }
        return list.entries.map(\.code)
    }

    /// Selects rows of one table, keeping the dictionary.
    package func taking(_ rows: [Int], of table: Int) -> ValueCodes {
        ValueCodes(codes: [rows.map { codes[table][$0] }], columns: columns, locations: locations)
    }

    /// Selects one table, renumbering the codes to cover only its values.
    package func only(_ table: Int) -> ValueCodes {
        guard codes.count > 1 else { return self }
        var renumbered = [Int32](repeating: -1, count: count)
        var kept: [Location] = []
        let tableCodes = codes[table].map { code -> Int32 in
            guard code >= 0 else { return -1 }
            if renumbered[Int(code)] < 0 {
                renumbered[Int(code)] = Int32(kept.count)
                kept.append(locations[Int(code)])
            }
            return renumbered[Int(code)]
        }
        return ValueCodes(codes: [tableCodes], columns: columns, locations: kept)
    }

    /// Renumbers the codes in byte order of their values, so that they do not depend on row order.
    package func ordered() -> ValueCodes {
        let order = sortedCodes()
        var renumbered = [Int32](repeating: 0, count: count)
        for (new, old) in order.enumerated() { renumbered[Int(old)] = Int32(new) }
        return ValueCodes(
            codes: codes.map { $0.map { $0 < 0 ? -1 : renumbered[Int($0)] } }, columns: columns,
            locations: order.map { locations[Int($0)] })
    }

    /// All codes, sorted by value. The first 16 bytes are compared as one integer before falling back to a full
    /// comparison.
    func sortedCodes() -> [Int32] {
        var order = (0..<Int32(count)).map { code in
            withValue(code) { bytes in
                var prefix: UInt128 = 0
                for byte in bytes.prefix(16) { prefix = prefix << 8 | UInt128(byte) }
                return (prefix: prefix << UInt128(8 * (16 - min(bytes.count, 16))), code: code)
            }
        }
        order.sort { left, right in
            if left.prefix != right.prefix { return left.prefix < right.prefix }
            return withValue(left.code) { a in withValue(right.code) { b in a.lexicographicallyPrecedes(b) } }
        }
        return order.map(\.code)
    }
}
