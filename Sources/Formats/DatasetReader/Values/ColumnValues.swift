internal import TableIO

/// One part of a text column in all tables. It gathers the evidence for the column's type, and converts the cells.
///
/// What is parsed for the evidence is kept for the conversion. Only one thread at a time may use it.
final class ColumnValues: @unchecked Sendable {
    /// The cells of one table, in each form that they may be read in.
    private final class Cells {
        let column: Column?
        lazy var numbers = column.flatMap { NumberColumn($0) }
        lazy var doubles = numbers?.column.asNumbers() ?? []
        lazy var range = NumberRange(doubles)
        lazy var dates = column.flatMap { DateValues($0) }

        init(_ column: Column?) { self.column = column }
    }

    /// Nil for a table without the column.
    private let parts: [PartColumn?]
    private let tables: [Cells]
    private var rewritten: [Cells]?

    init(_ parts: [PartColumn?]) {
        self.parts = parts
        tables = parts.map { Cells($0?.column) }
    }

    // MARK: - Evidence

    var evidence: ValueEvidence {
        let present = parts.compactMap { $0 }
        return ValueEvidence(
            name: present[0].column.name, types: parts.map { $0.map { StorageType($0.column) } },
            sample: ColumnSample(present), lengths: parts.map { part in LazySummary { CellLengths(part?.column) } },
            sampledSeparators: parts.map { part in LazySummary { DecimalSeparators.Sample(part) } },
            details: ValueEvidence.Details(
                tables: tables.map(Self.scans), numeric: LazySummary { [parts] in NumericColumnScan(parts) },
                distinct: LazySummary { FewValues(present, limit: NumericColumnScan.maxValuesNeeded) }))
    }

    /// The evidence without the details if this part holds words, as the whole column then probably does.
    var likelyEvidence: ValueEvidence {
        var evidence = evidence
        let own = ColumnSample(parts.compactMap { $0?.alone })
        if own.kind == .other, !own.isEmpty { evidence.details = nil }
        return evidence
    }

    func evidence(after rewriting: Conversion.Rewriting) -> RewrittenEvidence {
        guard let tables = rewrite(rewriting) else { return RewrittenEvidence(failures: 1) }
        let scans = tables.map(Self.scans)
        return RewrittenEvidence(plain: scans.map(\.plain), numbers: scans.map(\.numbers))
    }

    private static func scans(_ cells: Cells) -> ValueEvidence.Scans {
        ValueEvidence.Scans(
            plain: LazySummary { NumberSpellings.Scan(cells.column) },
            numbers: LazySummary { NumberColumn.Summary(cells.numbers) },
            points: LazySummary { DecimalSeparators.points(in: cells.column) },
            range: LazySummary { cells.range },
            timeFormats: NumericTime.all.map { unit in
                LazySummary { unit.admits(cells.range) ? DateTimeFormat(cells.doubles, in: unit) : DateTimeFormat() }
            },
            dates: LazySummary { cells.dates?.summary ?? DateValues.Summary(areDates: cells.column == nil) })
    }

    // MARK: - Conversion

    /// Each table's converted column, or nil if it is unchanged. The array may be empty if none changes.
    func converted(by conversion: Conversion) -> [Column?] {
        defer { rewritten = nil }
        switch conversion {
        case .unchanged: return []
        case .booleans: return tables.map { $0.column.flatMap(BooleanCells.normalised) }
        case .missing(let missing, let isMarked):
            return zip(tables, isMarked).map { cells, isMarked in isMarked ? cells.column.flatMap(missing.marked) : nil
            }
        case .numbers(let rewriting, let types):
            return zip(rewriting.flatMap(rewrite) ?? tables, types).map { cells, type in
                type.flatMap { $0 == .utf8 ? cells.column : cells.numbers?.column.widened(to: $0) }
            }
        case .dates(let dates):
            return zip(tables, dates.units).map { cells, unit in
                guard let column = cells.column else { return nil }
                if let unit { return dates.column(column.name, numbers: cells.doubles, in: unit) }
                return cells.dates.flatMap { dates.column(column, $0) }
            }
        }
    }

    /// Returns nil if a cell is not a number in its table's format.
    private func rewrite(_ rewriting: Conversion.Rewriting) -> [Cells]? {
        if let rewritten { return rewritten }
        var plain: [Cells] = []
        for (cells, format) in zip(tables, rewriting.formats) {
            let column = cells.column.flatMap { format.plainColumn($0, missing: rewriting.missing) }
            guard column != nil || cells.column == nil else { return nil }
            plain.append(Cells(column))
        }
        rewritten = plain
        return plain
    }
}
