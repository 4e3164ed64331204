internal import QuorumCore
internal import TableIO

extension TypedColumns {
    /// Types the columns of a table that is too large to hold. It is shown all cells once, and then converts any of them.
    package struct Scan: Sendable {
        package enum Value: Sendable {
            case bool(Bool)
            case integer(Int64)
            case real(Double)
        }

        /// What the cells of one column have shown so far.
        private struct Evidence {
            var areBooleans = true
            var separators = NumberFormat.Evidence()
            /// The decimal separators with which every cell is a number.
            var possible: Set<NumberFormat.DecimalSeparator> = [.point, .comma]
        }

        /// Spreadsheets keep no more, so a longer whole number is taken for a code.
        private static let maxDigits = 15

        private var columns: [String: Evidence] = [:]
        private var hasDecimalCommas = false

        package init() {}

        package mutating func add(_ cell: String, to name: String) {
            var evidence = columns[name] ?? Evidence()
            guard evidence.areBooleans || !evidence.possible.isEmpty else { return }
            Array(cell.utf8).withUnsafeBytes { bytes in
                guard !MissingMarker.matches(bytes) else { return }
                if BooleanCells.value(of: bytes) == nil { evidence.areBooleans = false }
                guard let number = Self.number(in: bytes) else { return evidence.possible.removeAll() }
                evidence.separators.add(number)
                evidence.possible = evidence.possible.filter { Self.value(of: number, with: $0) != nil }
            }
            columns[name] = evidence
        }

        /// Ends the scan. A column such as `1.250` follows the decimal commas of the others.
        package mutating func finish() {
            hasDecimalCommas = columns.values.contains {
                $0.possible == [.comma] && $0.separators.provenSeparator == .comma
            }
        }

        /// Returns nil for a cell that stays text. So do all numbers of a column whose separators could mean two things.
        package func value(of cell: String, in name: String) -> Value? {
            guard let evidence = columns[name], evidence.areBooleans || !evidence.possible.isEmpty else { return nil }
            return Array(cell.utf8).withUnsafeBytes { bytes in
                if evidence.areBooleans { return BooleanCells.value(of: bytes).map(Value.bool) }
                guard !MissingMarker.matches(bytes), let number = Self.number(in: bytes),
                    let format = evidence.separators.format(hint: hasDecimalCommas ? .comma : nil),
                    evidence.possible.contains(format.decimalSeparator), !format.isAmbiguous || hasDecimalCommas
                else { return nil }
                return Self.value(of: number, with: format.decimalSeparator)
            }
        }

        /// Returns nil for a number with a unit, and for a telephone number such as `+4930123456`.
        private static func number(in cell: UnsafeRawBufferPointer) -> LocalisedNumber? {
            guard cell.first != UInt8(ascii: "+"), let number = LocalisedNumber(cell), number.unit.isEmpty else {
                return nil
            }
            return number
        }

        private static func value(of number: LocalisedNumber, with separator: NumberFormat.DecimalSeparator) -> Value? {
            guard let plain = NumberFormat(decimalSeparator: separator, isAmbiguous: false).plainText(number),
                plain.drop(while: { $0 == UInt8(ascii: "-") }).prefix(while: \.isASCIIDigit).count <= maxDigits
            else { return nil }
            let text = String(decoding: plain, as: UTF8.self)
            return Int64(text).map(Value.integer) ?? Double(text).flatMap { $0.isFinite ? .real($0) : nil }
        }
    }
}
