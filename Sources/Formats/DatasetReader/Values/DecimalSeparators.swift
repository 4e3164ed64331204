internal import MapReduce
internal import TableIO

/// Infers each file's decimal separator from all of its columns.
enum DecimalSeparators {
    /// The separators in some evenly spaced cells of one table's column.
    struct Sample: Mergeable {
        private static let size = 100

        private var areNumbers = true
        private var evidence = NumberFormat.Evidence()

        init(_ part: PartColumn?) {
            guard let part, case .utf8(let text) = part.column.storage else { return }
            text.withCells { cells in
                for row in part.rows(in: .evenlySpaced(Self.size)) where areNumbers {
                    guard !part.column.isNull(row), !MissingMarker.matches(cells[row]) else { continue }
                    if let number = LocalisedNumber(cells[row]) { evidence.add(number) } else { areNumbers = false }
                }
            }
        }

        mutating func merge(_ other: Sample) {
            areNumbers = areNumbers && other.areNumbers
            evidence.merge(other.evidence)
        }

        var hasDecimalPoints: Bool { areNumbers && evidence.provenSeparator == .point }
    }

    /// The likely separator of each table, or nil if there is no evidence.
    static func likely(_ columns: [InferredColumn], fieldSeparators: [UInt8?]) -> [NumberFormat.DecimalSeparator?] {
        fieldSeparators.indices.map { table in
            let hasCommas = columns.contains { column in
                guard case .numbers(let evidence, _) = column.type else { return false }
                return evidence[table].provenSeparator == .comma
            }
            if hasCommas { return .comma }
            // Locales with a decimal comma separate fields with semicolons.
            guard fieldSeparators[table] == UInt8(ascii: ";") else { return nil }
            return columns.contains { $0.evidence.sampledSeparators[table].value.hasDecimalPoints } ? .point : .comma
        }
    }

    /// How a column of plain numbers uses points.
    static func points(in column: Column?) -> NumberFormat.Evidence {
        var evidence = NumberFormat.Evidence()
        guard let column, case .utf8(let text) = column.storage, text.bytes.contains(UInt8(ascii: ".")) else {
            return evidence
        }
        text.withCells { cells in
            for row in 0..<text.count where !column.isNull(row) {
                if let number = LocalisedNumber(cells[row]) { evidence.add(number) }
                if evidence.provenSeparator != nil { return }
            }
        }
        return evidence
    }

    /// Whether numbers such as `1.234` are thousands because their file uses decimal commas.
    static func areGrouped(_ points: [NumberFormat.Evidence], _ likely: [NumberFormat.DecimalSeparator?]) -> Bool {
        zip(points, likely).contains { $1 == .comma && $0.format(hint: .comma)?.isAmbiguous == true }
    }
}
