internal import QuorumCore

/// Reads a workbook's styles to find which number formats display dates.
final class NumberFormats: XMLHandler {
    let isDone = false
    let problem: Message? = nil
    /// The date format of each cell style, by style index; nil if the style is not a date.
    private(set) var dates: [SerialDate.Format?] = []
    private var codes: [Int: String] = [:]
    private var isInCellFormats = false

    func start(_ element: XMLElement) {
        if element.name == "numFmt" {
            if let id = element.text("numFmtId").flatMap(Int.init) { codes[id] = element.text("formatCode") }
        } else if element.name == "cellXfs" {
            isInCellFormats = true
        } else if element.name == "xf", isInCellFormats {
            let id = element.text("numFmtId").flatMap(Int.init) ?? 0
            dates.append(codes[id].map(Self.format) ?? Self.builtIn(id))
        }
    }

    func end(_ name: XMLName) { if name == "cellXfs" { isInCellFormats = false } }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {}

    /// Built-in formats have no format code in the file (ECMA-376, part 1, 18.8.30). 27–36 and 50–58 are East Asian.
    private static func builtIn(_ id: Int) -> SerialDate.Format? {
        switch id {
        case 14...17, 27...36, 50...58: .date
        case 18...21, 45...47: .time
        case 22: .dateAndTime
        default: nil
        }
    }

    /// Classifies a format code such as `yyyy\-mm\-dd` or `[h]:mm`. Returns nil for plain numbers.
    static func format(_ code: String) -> SerialDate.Format? {
        var letters: Set<Character> = []
        var isQuoted = false
        var rest = code.lowercased().replacing("am/pm", with: "").replacing("a/p", with: "")[...]
        while let character = rest.popFirst(), isQuoted || character != ";" {
            switch character {
            case "\"": isQuoted.toggle()
            case _ where isQuoted: continue
            // The next character is a literal or padding.
            case "\\", "_", "*": _ = rest.popFirst()
            case "[":
                // Brackets hold a colour, locale or condition, which is skipped, or an elapsed time such as `[mm]`.
                let inside = rest.prefix { $0 != "]" }
                rest = rest.dropFirst(inside.count + 1)
                if let first = inside.first, inside.allSatisfy({ $0 == first }), "hms".contains(first) {
                    letters.insert("h")
                }
            default: letters.insert(character)
            }
        }
        let hasTime = !letters.isDisjoint(with: "hs")
        // `m` means minutes if there are hours or seconds, and otherwise the month.
        let hasDate = !letters.isDisjoint(with: "yd") || (letters.contains("m") && !hasTime)
        return hasDate ? (hasTime ? .dateAndTime : .date) : hasTime ? .time : nil
    }
}
