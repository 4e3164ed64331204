package import TableIO

/// In a file with semicolons, `59,273` is a decimal and `31.410` is in the thousands. In any other file, the same cells
/// can mean a thousand times as much or as little, so they must be rewritten when they move there.
extension Dataset.Split {
    /// The column as it is in the file, but with decimal points and without points between thousands. Units and
    /// missing-value markers stay.
    ///
    /// - Returns: nil unless the column's numbers were read with decimal commas.
    package func withDecimalPoints(_ name: String) -> Column? {
        guard let original = originals[name], case .utf8(let text) = original.storage,
            let values = table[name].flatMap(NumberColumn.init)?.column, values.isNumeric
        else { return nil }
        func number(_ cell: UnsafeRawBufferPointer, with separator: NumberFormat.DecimalSeparator) -> Double? {
            let format = NumberFormat(decimalSeparator: separator, isAmbiguous: false)
            let digits = LocalisedNumber(cell).flatMap(format.plainText)
            return digits.flatMap { Double(String(decoding: $0, as: UTF8.self)) }
        }
        let hasDecimalCommas = text.withCells { cells in
            (0..<text.count).contains { row in
                guard let value = values.text(row).flatMap(Double.init) else { return false }
                return number(cells[row], with: .comma) == value && number(cells[row], with: .point) != value
            }
        }
        guard hasDecimalCommas else { return nil }
        let cells = (0..<original.count).map { row in
            let cell = original.text(row) ?? ""
            return values.isNull(row) ? cell : Self.withDecimalPoint(cell)
        }
        return Column(name: name, storage: .utf8(UTF8Column(cells)), validity: original.validity)
    }

    private static func withDecimalPoint(_ number: String) -> String {
        var rewritten = ""
        for character in number {
            let separatesThousands = ".．".contains(character) && rewritten.last?.isNumber == true
            if !separatesThousands { rewritten.append(",，".contains(character) ? "." : character) }
        }
        return rewritten
    }
}
