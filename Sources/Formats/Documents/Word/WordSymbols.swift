internal import TableIO

/// Finds the characters that Word stores outside of its text: as elements, or as fields without a result.
struct WordSymbols {
    private struct Field {
        var instruction: [UInt8] = []
        var isChecked = false
        var hasResult = false
    }

    private static let maxInstructionBytes = 200

    /// The innermost open field.
    private var field: Field?
    private var isInInstruction = false

    /// Returns the text that the element stands for, or that of the field that it ends.
    mutating func start(_ element: XMLElement) -> String? {
        let name = element.name
        if name == "t" {
            field?.hasResult = true
        } else if name == "sym" || name == "symEx" {
            field?.hasResult = true
            return Self.character(element.text("char").flatMap { UInt32($0, radix: 16) }, font: element.text("font"))
        } else if name == "noBreakHyphen" {
            return "-"
        } else if name == "OLEObject", element.text("ProgID")?.hasPrefix("Equation") == true {
            return UnknownCharacters.mark
        } else if name == "fldSimple" {
            field = Field(instruction: Array((element.text("instr") ?? "").utf8.prefix(Self.maxInstructionBytes)))
        } else if name == "fldChar" {
            if element.text("fldCharType") == "end" { return endField() }
            if element.text("fldCharType") == "begin" { field = Field() }
        } else if name == "instrText" {
            isInInstruction = true
        } else if name == "default" || name == "checked" {
            field?.isChecked = element.isOn
        }
        return nil
    }

    mutating func end(_ name: XMLName) -> String? {
        isInInstruction = false
        return name == "fldSimple" ? endField() : nil
    }

    mutating func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        guard isInInstruction, let length = field?.instruction.count else { return }
        field?.instruction += bytes.prefix(Self.maxInstructionBytes - length)
    }

    private mutating func endField() -> String? {
        guard let field = field.take(), !field.hasResult else { return nil }
        // For example: SYMBOL 109 \f "Symbol" \s 12
        let parts = String(decoding: field.instruction, as: UTF8.self).split(separator: "\\")
        let words = parts.first?.lowercased().split(separator: " ") ?? []
        switch words.first {
        case "symbol":
            let code = words.last.flatMap { $0.hasPrefix("0x") ? UInt32($0.dropFirst(2), radix: 16) : UInt32($0) }
            return Self.character(code, font: parts.first { $0.hasPrefix("f") }.map { String($0.dropFirst()) })
        case "formcheckbox": return field.isChecked ? "☒" : "☐"
        case "eq": return UnknownCharacters.mark
        default: return nil
        }
    }

    private static func character(_ code: UInt32?, font: String?) -> String {
        guard let code, code >= 0x20, let scalar = Unicode.Scalar(code) else { return UnknownCharacters.mark }
        if let font = font.flatMap(SymbolFont.init) { return String(font.character(for: scalar)) }
        return SymbolFont.privateCodes.contains(code) ? UnknownCharacters.mark : String(scalar)
    }
}
