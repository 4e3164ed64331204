/// Lays out a report for a terminal, wrapping lines with hanging indents.
struct ReportLines {
    let style: TerminalStyle
    private(set) var lines: [String] = []

    /// The width of a verdict, including the space after it.
    private static let verdictWidth = 8
    /// If fewer columns remain beside the name, the text starts on the next line.
    private static let minTextWidth = 32

    mutating func addBlank() { lines.append("") }

    /// Adds a line that can be copied whole, such as a command.
    mutating func addUnwrapped(_ text: String) { lines.append(TerminalText.plain(text)) }

    /// - Parameters:
    ///   - indent: The indentation of the first line.
    ///   - hanging: The additional indentation of continuation lines.
    mutating func add(_ text: String, indent: Int = 0, hanging: Int = 0) {
        let room = style.width.map { max(1, $0 - indent) }
        let parts = TerminalText.lines(TerminalText.plain(text), width: room, hanging: hanging)
        for (index, part) in parts.enumerated() {
            lines.append(Self.spaces(index == 0 ? indent : indent + hanging) + part)
        }
    }

    /// Adds wrapped text beside a short heading.
    mutating func add(_ text: String, under heading: String) {
        let start = lines.count
        add(text, indent: Self.verdictWidth + 2)
        lines[start] = heading + lines[start].dropFirst(heading.count)
    }

    /// Adds a row of three aligned columns: verdict, name and wrapped text.
    mutating func add(_ text: String, after verdict: Verdict, name: String = "", nameWidth: Int = 0) {
        let start = lines.count
        let name = TerminalText.plain(name)
        let padding = Self.spaces(nameWidth - name.count + (nameWidth > 0 ? 2 : 0))
        let indent = indent(nameWidth: nameWidth)
        // Indent the text, then overwrite the start of the first line. In a narrow terminal the name gets its own line.
        if indent < Self.verdictWidth + nameWidth {
            lines.append(Self.spaces(Self.verdictWidth) + name)
            add(text, indent: indent)
        } else {
            add(text, indent: indent)
            lines[start] = Self.spaces(Self.verdictWidth) + name + padding + lines[start].dropFirst(indent)
        }
        lines[start] = verdict.word(style.isColored) + " " + lines[start].dropFirst(Self.verdictWidth)
    }

    /// Adds indented rows whose cells are aligned.
    mutating func addTable(_ rows: [[String]]) {
        let cells = rows.map { $0.map(TerminalText.plain) }
        let widths = (cells.first ?? []).indices.map { column in
            cells.reduce(0) { max($0, DisplayWidth.of($1[column])) }
        }
        for row in cells {
            let padded = zip(row.dropLast(), widths).map { $0 + Self.spaces($1 - DisplayWidth.of($0)) }
            let line = "  " + (padded + row.suffix(1)).joined(separator: "  ")
            lines.append(String(line.reversed().drop { $0 == " " }.reversed()))
        }
    }

    /// The column at which text starts after a verdict and a name.
    func indent(nameWidth: Int) -> Int {
        guard nameWidth > 0 else { return Self.verdictWidth }
        let indent = Self.verdictWidth + nameWidth + 2
        guard let width = style.width, width - indent < Self.minTextWidth else { return indent }
        return Self.verdictWidth + 2
    }

    private static func spaces(_ count: Int) -> String { String(repeating: " ", count: max(0, count)) }
}

extension Verdict {
    fileprivate func word(_ isColored: Bool) -> String {
        let word =
            switch self {
            case .pass: "pass   "
            case .warn: "WARN   "
            case .fail: "FAIL   "
            case .skipped: "skipped"
            }
        guard isColored else { return word }
        let color =
            switch self {
            case .pass: 32
            case .warn: 33
            case .fail: 31
            case .skipped: 90
            }
        return "\u{1B}[\(color)m\(word)\u{1B}[0m"
    }
}
