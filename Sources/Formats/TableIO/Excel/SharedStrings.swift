internal import QuorumCore

/// A workbook's shared string table, which cells reference by index.
final class SharedStrings: XMLHandler {
    /// The limit for the strings plus their offsets. Excel never writes this much.
    private static let maxBytes = 4 << 30

    let isDone = false
    private(set) var problem: Message?
    private(set) var texts = UTF8Column()
    private var text: [UInt8] = []
    private var isText = false
    private var isPhonetic = false

    /// `si` is a string, `t` a run of its text, and `rPh` a phonetic guide, which is skipped.
    func start(_ element: XMLElement) {
        if element.name == "t" {
            isText = !isPhonetic
        } else if element.name == "rPh" {
            isPhonetic = true
        }
    }

    func end(_ name: XMLName) {
        if name == "t" {
            isText = false
        } else if name == "rPh" {
            isPhonetic = false
        } else if name == "si" {
            text.decodeExcelEscapes()
            texts.append(text)
            text.removeAll(keepingCapacity: true)
            if texts.bytes.count + texts.count * 8 > Self.maxBytes {
                problem = "the shared strings exceed \(Self.maxBytes >> 30) GiB; save the sheet as CSV"
            }
        }
    }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        guard isText else { return }
        text.append(contentsOf: bytes)
        if text.count > WorksheetParser.maxTextBytes { problem = WorksheetParser.longText }
    }
}

extension [UInt8] {
    /// Decodes escapes such as `_x000D_`, which Excel uses for characters that XML cannot hold.
    mutating func decodeExcelEscapes() {
        var start = 0
        while let found = self[start...].firstIndex(of: UInt8(ascii: "_")) {
            start = found + 1
            guard found + 7 <= count, self[found + 1] == UInt8(ascii: "x"), self[found + 6] == UInt8(ascii: "_"),
                let value = UInt32(String(decoding: self[found + 2..<found + 6], as: UTF8.self), radix: 16),
                let scalar = Unicode.Scalar(value)
            else { continue }
            replaceSubrange(found..<found + 7, with: Array(String(scalar).utf8))
        }
    }
}
