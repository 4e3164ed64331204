internal import CoreAlgorithms
internal import TableIO

/// The rows of a table that violate a rule.
package struct Violations: Sendable {
    /// In ascending order.
    package internal(set) var rows: [Int] = []
    /// Whether a pattern or an expression exceeded the limit on its work, so that nothing is known about the rows.
    package internal(set) var isAbandoned = false

    package static let none = Violations()
    static let abandoned = Violations(isAbandoned: true)
}

extension Violations {
    /// Tests a rule on single rows. Missing cells violate only `missing`, which lists them all.
    ///
    /// - Parameters:
    ///   - columns: The cells of the rule's columns, and whether each has reals.
    ///   - isTyped: Whether a rule for the column's type already reports the cells that are no numbers or times.
    package init(of rule: Rule, in columns: [(cells: Cells, areReals: Bool)], isTyped: Bool) {
        let cells = columns[0].cells
        // `RuleReader` has compiled the pattern and the expression before.
        switch rule.condition {
        case .type(let type): self.init(rows: cells.rows(notOf: type))
        case .range(let bounds): self.init(rows: cells.rows(outside: bounds, orOfOtherType: !isTyped))
        case .values(let values), .references(let values, _): self.init(rows: cells.rows(notAmong: values))
        case .length(let unit, let bounds): self.init(rows: cells.rows(withLengthOutside: bounds, in: unit))
        case .missing: self.init(rows: cells.missingRows)
        case .pattern(let pattern): self = (try? TextPattern(pattern))?.violations(in: cells) ?? .abandoned
        case .sql(let sql):
            self = (try? RowExpression(sql, columns: rule.columns))?.violations(in: columns) ?? .abandoned
        case .required, .unique, .gaps, .rows, .aggregate: self.init()
        }
    }
}

extension Cells {
    @inline(__always)
    fileprivate func rows(where isFaulty: (Int) -> Bool) -> [Int] {
        var rows: [Int] = []
        for row in 0..<count where isFaulty(row) { rows.append(row) }
        return rows
    }

    fileprivate var missingRows: [Int] {
        typed.count(of: .null, .marker, .placeholder) == 0 ? [] : rows { kinds[$0].isMissing }
    }

    /// `3.0` is an integer, since that is how pandas writes integers next to missing values.
    fileprivate func rows(notOf type: CellType) -> [Int] {
        let notations = usualNotation == nil || type == .category ? [] : notations
        let areAllAdmitted = TypedCells.Kind.allCases.allSatisfy { type.admits($0) || typed.count(of: $0) == 0 }
        if areAllAdmitted, notations.isEmpty, storedTypes.isEmpty { return [] }
        return rows { row in
            if !notations.isEmpty, let notation = notations[row], notation != usualNotation { return true }
            if !storedTypes.isEmpty, kinds[row] != .null, kinds[row] != .marker, !type.admits(storedTypes[row]) {
                return true
            }
            return switch (type, kinds[row]) {
            case (.integer, .real): !number(row).isFinite || number(row) != number(row).rounded()
            case (.boolean, .integer), (.boolean, .real): number(row) != 0 && number(row) != 1
            default: !type.admits(kinds[row])
            }
        }
    }

    fileprivate func rows(outside bounds: Bounds, orOfOtherType: Bool) -> [Int] {
        let range = bounds.range
        let areTimes = bounds.areTimes
        // A file with single precision has 0.1 as 0.10000000149.
        let singles = [range.lowerBound, range.upperBound].map {
            areTimes || $0 == $0.rounded() ? $0 : Double(Float($0))
        }
        return rows { row in
            guard areTimes ? kinds[row].isTime : kinds[row].isNumber || kinds[row] == .boolean else {
                return orOfOtherType && !kinds[row].isMissing
            }
            return !range.contains(number(row)) && !singles.contains(number(row))
        }
    }

    /// A cell is allowed if it has the text of a value or, unless it is text, the same number, boolean or time.
    fileprivate func rows(notAmong values: [String]) -> [Int] {
        let allowed = Cells(texts: values)
        let spellings = Cells(allowed.column, as: .text).hashes()
        let meanings = zip(allowed.kinds, allowed.hashes(rounds: true)).filter { !$0.0.isMissing }.map(\.1)
        let known = KeyNumbers(spellings + meanings)
        var unknown: [Int] = []
        forEachBlockOfHashes(rounds: true) { rows, hashes in
            for (row, hash) in zip(rows, hashes) where !kinds[row].isMissing && known[hash] == nil {
                unknown.append(row)
            }
        }
        guard let written, !unknown.isEmpty else { return unknown }
        return written.withCells { texts in unknown.filter { known[ByteHash.hash(texts[$0], seed: 0)] == nil } }
    }

    /// Empty text is too short, although it also counts as missing.
    fileprivate func rows(withLengthOutside bounds: Bounds, in unit: TextUnit) -> [Int] {
        let range = bounds.range
        return texts.withCells { texts in
            rows { row in
                guard !kinds[row].isMissing || kinds[row] == .marker && texts[row].isEmpty else { return false }
                return !range.contains(Double(unit.count(in: texts[row])))
            }
        }
    }
}

extension CellType {
    /// Whether every cell of the kind has this type, whatever its value.
    fileprivate func admits(_ kind: TypedCells.Kind) -> Bool {
        switch (self, kind) {
        case (_, .null), (_, .marker), (.category, _), (.string, .text), (.text, .text): true
        case (.integer, .integer), (.float, .integer), (.float, .real), (.boolean, .boolean): true
        case (.date, .date), (.timestamp, .date), (.timestamp, .timestamp): true
        default: false
        }
    }

    /// JSON has no dates, so strings can be.
    fileprivate func admits(_ stored: Column.StoredType) -> Bool {
        switch (self, stored) {
        case (.category, _), (_, .unspecified): true
        case (.integer, _), (.float, _), (.boolean, _): stored == .numberOrBoolean
        // `text` is also the type of chats and other nested inputs.
        case (.text, _): stored != .numberOrBoolean
        case (.string, _), (.date, _), (.timestamp, _): stored == .string
        }
    }
}

extension TextUnit {
    func count(in text: UnsafeRawBufferPointer) -> Int {
        guard self != .character else { return text.scalarCount }
        var count = 0
        var isInWord = false
        for byte in text {
            if byte > 0x20, !isInWord { count += 1 }
            isInWord = byte > 0x20
        }
        return count
    }
}
