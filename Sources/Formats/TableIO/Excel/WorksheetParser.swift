internal import Glibc
internal import QuorumCore

/// A non-empty worksheet cell.
struct WorksheetCell {
    enum Kind {
        case number
        case text
        /// The value is an index into the shared strings.
        case sharedText
        case bool
    }

    /// Zero-based.
    let column: Int
    let kind: Kind
    /// The index of the cell's style.
    let style: Int
    /// The range of the value in the row's bytes.
    let value: Range<Int>
}

/// Receives the non-empty rows of a worksheet.
protocol WorksheetRowSink: AnyObject {
    var isDone: Bool { get }

    /// - Parameter number: the one-based row number.
    func add(_ number: Int, _ cells: [WorksheetCell], _ bytes: [UInt8])
}

/// Reads the XML of a sheet (ECMA-376, part 1, 18.3).
final class WorksheetParser: XMLHandler {
    /// Excel's limit of 32,767 characters, as UTF-8.
    static let maxTextBytes = 32_767 * 4
    static let longText: Message = "a cell has more than the 32,767 characters that Excel allows; save the sheet as CSV"
    static let maxRows = 1_048_576
    static let maxColumns = 16_384

    private(set) var problem: Message?
    /// The number of formulas without a cached result.
    private(set) var formulasWithoutResult = 0
    private let sink: any WorksheetRowSink
    private var row = 0
    private var column = -1
    private var cells: [WorksheetCell] = []
    private var bytes: [UInt8] = []
    /// The state of the current cell.
    private var kind: WorksheetCell.Kind?
    private var style = 0
    private var start = 0
    private var hasFormula = false
    private var isInValue = false
    private var isPhonetic = false

    init(_ sink: any WorksheetRowSink) {
        self.sink = sink
    }

    var isDone: Bool { sink.isDone }

    /// `c` is a cell, `v` its value, `t` its inline text, `f` its formula, and `rPh` a phonetic guide.
    func start(_ element: XMLElement) {
        if element.name == "c" {
            startCell(element)
        } else if element.name == "v" || element.name == "t" {
            isInValue = !isPhonetic
        } else if element.name == "f" {
            hasFormula = true
        } else if element.name == "row" {
            row = element["r"].map { atol($0) } ?? row + 1
            column = -1
            if row < 1 || row > Self.maxRows { problem = "row \(row) is outside Excel's \(Self.maxRows) rows" }
        } else if element.name == "rPh" {
            isPhonetic = true
        }
    }

    func end(_ name: XMLName) {
        if name == "v" || name == "t" {
            isInValue = false
        } else if name == "c" {
            endCell()
        } else if name == "row" {
            if !cells.isEmpty { sink.add(row, cells, bytes) }
            cells.removeAll(keepingCapacity: true)
            bytes.removeAll(keepingCapacity: true)
        } else if name == "rPh" {
            isPhonetic = false
        }
    }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        guard isInValue else { return }
        self.bytes.append(contentsOf: bytes)
        if self.bytes.count - start > Self.maxTextBytes { problem = Self.longText }
    }

    private func startCell(_ element: XMLElement) {
        column = element["r"].flatMap(Self.column) ?? column + 1
        if column >= Self.maxColumns { problem = "row \(row) has more than the \(Self.maxColumns) columns of Excel" }
        style = element["s"].map { atol($0) } ?? 0
        start = bytes.count
        hasFormula = false
        kind = element["t"].map { Self.kind(XMLName($0)) } ?? .number
    }

    private static func kind(_ type: XMLName) -> WorksheetCell.Kind? {
        if type == "s" { return .sharedText }
        if type == "n" { return .number }
        if type == "b" { return .bool }
        // Errors such as #N/A count as missing.
        return type == "e" ? nil : .text
    }

    private func endCell() {
        guard bytes.count > start else {
            if hasFormula, kind == .number { formulasWithoutResult += 1 }
            return
        }
        guard let kind else {
            bytes.removeLast(bytes.count - start)
            return
        }
        if let last = cells.last, last.column >= column {
            problem = "the cells of row \(row) are out of order; save the workbook again"
            return
        }
        cells.append(WorksheetCell(column: column, kind: kind, style: style, value: start..<bytes.count))
    }

    /// The zero-based column of a cell reference such as `AB12`.
    private static func column(_ reference: UnsafePointer<CChar>) -> Int? {
        var column = 0
        var index = 0
        // The mask converts a letter to uppercase, from A (0x41) to Z (0x5A).
        while case let letter = UInt8(bitPattern: reference[index]) & 0xDF, 0x41...0x5A ~= letter, index < 4 {
            column = column * 26 + Int(letter - 0x40)
            index += 1
        }
        return index > 0 ? column - 1 : nil
    }
}
