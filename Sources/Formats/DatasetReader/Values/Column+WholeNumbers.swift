internal import Foundation
internal import QuorumCore
package import TableIO

extension Column {
    /// Normalises a column of integers written as `3.0` (common when a column has nulls) or `1.2E+05` (from
    /// spreadsheets).
    ///
    /// The column is unchanged if any cell is not an integer. `007` is a code, not an integer.
    package var withWholeNumbers: Column {
        switch storage {
        case .float64(let values):
            let cells = values.indices.map { isNull($0) || values[$0].isNaN ? 0 : Int64(exactly: values[$0]) }
            guard !cells.contains(nil) else { return self }
            return Column(
                name: name, storage: .int64(cells.map { $0! }),
                validity: values.indices.map { !isNull($0) && !values[$0].isNaN })
        case .utf8(let texts):
            var cells = UTF8Column()
            for row in 0..<texts.count {
                let cell = texts.cell(row)
                if isNull(row) || cell.isEmpty {
                    cells.append(cell)
                } else {
                    guard let number = Self.wholeNumber(cell) else { return self }
                    cells.append("\(number)".utf8)
                }
            }
            return Column(name: name, storage: .utf8(cells), validity: validity)
        default: return self
        }
    }

    private static func wholeNumber(_ cell: ArraySlice<UInt8>) -> Int64? {
        // Fast path: most non-numbers start with a letter.
        guard let first = cell.first, first >= 0x80 || first.isASCIIDigit || first == UInt8(ascii: "-") else {
            return nil
        }
        let text = String(decoding: cell, as: UTF8.self).precomposedStringWithCompatibilityMapping
        // A leading zero marks a code or a fraction, except in `0` and `0.0`.
        let digits = text.drop { $0 == "-" }
        guard
            digits.first != "0" || digits.dropFirst().allSatisfy({ $0 == "." || $0 == "0" }) && !digits.hasPrefix("00")
        else { return nil }
        if let number = Int64(text) { return number }
        // Accept only the forms that programs write, since `12e4` could be an identifier.
        guard text.contains("E+") || text.hasSuffix(".0") || digits.allSatisfy({ $0 == "." || $0.isNumber }) else {
            return nil
        }
        return Double(text).flatMap(Int64.init(exactly:))
    }
}
