internal import TableIO

extension NumberFormat {
    /// Rewrites formatted numbers in plain form, such as `1.234,50 €` to `1234.50`, so that measurements do not depend
    /// on the locale.
    ///
    /// - Parameter missing: additional missing-value markers, which become null like the usual ones.
    /// - Returns: nil if a cell is not a number in this format.
    func plainColumn(_ column: Column, missing: Set<String>) -> Column? {
        guard case .utf8(let text) = column.storage else { return column }
        func isMissing(_ cell: UnsafeRawBufferPointer) -> Bool {
            MissingMarker.matches(cell) || !missing.isEmpty && missing.contains(String(decoding: cell, as: UTF8.self))
        }
        // Most columns need no rewriting, because their only other cells than plain numbers are missing values.
        if decimalSeparator == .point {
            let kinds = column.typed.kinds
            let others = kinds.indices.filter { !kinds[$0].isNumber }
            if text.withCells({ cells in others.allSatisfy { column.isNull($0) || isMissing(cells[$0]) } }) {
                return column.nulling(others)
            }
        }
        var plain = UTF8Column()
        var validity: [Bool] = []
        validity.reserveCapacity(text.count)
        let areNumbers = text.withCells { cells in
            for row in 0..<text.count {
                let cell = cells[row]
                let isNull = column.isNull(row) || isMissing(cell)
                validity.append(!isNull)
                if isNull {
                    plain.append([])
                } else if decimalSeparator == .point, !NumberParser.parse(cell).isOther {
                    plain.append(cell)
                } else if let digits = LocalisedNumber(cell).flatMap(plainText) {
                    guard !digits.withUnsafeBytes({ NumberParser.parse($0).isOther }) else { return false }
                    plain.append(digits)
                } else {
                    guard !NumberParser.parse(cell).isOther else { return false }
                    plain.append(cell)
                }
            }
            return true
        }
        guard areNumbers else { return nil }
        return Column(name: column.name, storage: .utf8(plain), validity: validity.contains(false) ? validity : [])
    }
}
