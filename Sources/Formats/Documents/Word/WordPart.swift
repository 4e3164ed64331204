internal import QuorumCore
internal import TableIO

/// Reads one XML part of a Word document.
final class WordPart: XMLHandler {
    let isDone = false
    private(set) var problem: Message?
    /// The IDs of the notes that the text refers to.
    private(set) var footnotes: Set<String> = []
    private(set) var endnotes: Set<String> = []
    private(set) var hasChanges = false
    private(set) var hasComments = false
    private(set) var hasAttachedText = false
    private(set) var hasStruckText = false
    private(set) var embeddedObjects = 0

    private static let maxDepth = 1000

    /// The notes to read, if this part holds notes.
    private let notes: Set<String>
    private let styles: WordStyles
    private var builder = ParagraphBuilder()
    /// The text around each open text box.
    private var outer: [(ParagraphBuilder, RunFormat)] = []
    /// The text boxes of the open paragraph, which follow it.
    private var boxes: [Paragraph] = []
    private var depth = 0
    /// The depth of the element whose content is being skipped.
    private var skipDepth: Int?
    private var textBytes = 0
    /// The number of pieces of text so far, and that number at the start of each open `AlternateContent`.
    private var textCount = 0
    private var alternatives: [Int] = []
    private var isInText = false
    private var isInParagraphProperties = false
    private var paragraphFormat = RunFormat()
    private var characterFormat = RunFormat()
    private var directFormat = RunFormat()
    private var symbols = WordSymbols()
    private var formula: Formula?
    /// Whether the end of the open paragraph is a tracked deletion.
    private var joinsNext = false

    /// The formatting of the open run.
    private var run: RunFormat { directFormat.inheriting(from: characterFormat.toggling(paragraphFormat)) }

    init(styles: WordStyles, notes: Set<String> = []) {
        self.styles = styles
        self.notes = notes
    }

    var paragraphs: [Paragraph] {
        builder.endParagraph()
        return builder.paragraphs
    }

    func start(_ element: XMLElement) {
        depth += 1
        if depth > Self.maxDepth { problem = "its elements are nested more than \(Self.maxDepth) deep; save it again" }
        guard skipDepth == nil, problem == nil else { return }
        let name = element.name
        if name == "AlternateContent" { alternatives.append(textCount) }
        let isSecondCopy = name == "Fallback" && alternatives.last != textCount
        if name == "del" || name == "moveFrom" {
            hasChanges = true
            joinsNext = joinsNext || isInParagraphProperties
            skipDepth = depth
        } else if isSecondCopy || name == "rt" || name == "pPrChange" || name == "rPrChange" {
            // A fallback for a choice that had text, a ruby reading, and earlier formatting.
            skipDepth = depth
        } else if formula != nil {
            formula?.start(office: element)
            problem = formula?.problem
            isInText = name == "t"
            if let symbol = symbols.start(element) { append(symbol.utf8) }
        } else if name == "oMath" {
            formula = Formula(writing: OfficeMath.write)
        } else if isInParagraphProperties {
            let isListStyle =
                name == "pStyle"
                && ["ListBullet", "ListNumber"].contains { element.text("val")?.hasPrefix($0) == true }
            if name == "pStyle" { paragraphFormat = styles.format(of: element.text("val")) }
            if name == "numPr" || isListStyle { builder.kind = .list }
            if name == "numId", element.text("val") == "0" { builder.kind = .paragraph }
        } else if name == "r" || name == "fldSimple" {
            directFormat = RunFormat()
            characterFormat = RunFormat()
            _ = symbols.start(element)
        } else if name == "rStyle" {
            characterFormat = styles.format(of: element.text("val"))
        } else if directFormat.read(element) || run.isHidden != true && startInRun(element) {
            return
        } else {
            startStructure(element)
        }
    }

    private func startInRun(_ element: XMLElement) -> Bool {
        let name = element.name
        if let symbol = symbols.start(element) {
            append(symbol.utf8)
        } else if name == "t" {
            isInText = true
        } else if name == "tab" || name == "ptab" {
            builder.append(" ".utf8)
        } else if name == "br" || name == "cr" {
            builder.breakLine()
        } else if name == "footnoteReference" {
            footnotes.insert(element.text("id") ?? "")
        } else if name == "endnoteReference" {
            endnotes.insert(element.text("id") ?? "")
        } else {
            return false
        }
        return true
    }

    private func startStructure(_ element: XMLElement) {
        let name = element.name
        if name == "p" {
            builder.kind = .paragraph
            paragraphFormat = RunFormat()
        } else if name == "pPr" {
            isInParagraphProperties = true
        } else if name == "tr" {
            builder.beginRow()
        } else if name == "tc" {
            builder.beginCell()
        } else if name == "gridSpan" || name == "gridBefore", let count = element.text("val").flatMap({ UInt16($0) }) {
            builder.skipColumns(Int(count) - (name == "gridSpan" ? 1 : 0))
        } else if name == "tcPrChange" || name == "trPrChange" {
            skipDepth = depth
        } else if name == "txbxContent" {
            outer.append((builder, paragraphFormat))
            builder = ParagraphBuilder()
        } else if name == "footnote" || name == "endnote" {
            if !notes.contains(element.text("id") ?? "") { skipDepth = depth }
        } else if name == "ins" || name == "moveTo" {
            hasChanges = true
        } else if name == "commentReference" {
            hasComments = true
        } else if name == "altChunk" {
            hasAttachedText = true
        } else if name == "OLEObject" || name == "relIds" || name == "chart" {
            embeddedObjects += 1
        }
    }

    func end(_ name: XMLName) {
        defer { depth -= 1 }
        guard skipDepth == nil, problem == nil else {
            if skipDepth == depth { skipDepth = nil }
            return
        }
        if name == "AlternateContent" { _ = alternatives.popLast() }
        if let symbol = symbols.end(name) { append(symbol.utf8) }
        if let text = formula?.end() {
            formula = nil
            builder.append(formula: text)
        } else if name == "t" {
            isInText = false
        } else if name == "pPr" {
            isInParagraphProperties = false
        } else if name == "p" {
            if !joinsNext { builder.endParagraph() }
            joinsNext = false
            guard outer.isEmpty else { return }
            builder.append(boxes)
            boxes = []
        } else if name == "tr" {
            builder.endRow()
        } else if name == "txbxContent", let around = outer.popLast() {
            boxes += paragraphs
            (builder, paragraphFormat) = around
        }
    }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {
        guard skipDepth == nil, problem == nil else { return }
        guard isInText else { return symbols.text(bytes) }
        if formula == nil, let font = run.font.flatMap(SymbolFont.init) {
            append(font.text(for: bytes).utf8)
        } else {
            append(bytes)
        }
        textBytes += bytes.count
        if textBytes > Document.maxTextBytes { problem = Document.tooLong("").reason }
    }

    private func append(_ bytes: some Collection<UInt8>) {
        textCount += 1
        if formula != nil {
            formula?.append(bytes)
        } else if run.isStruck == true {
            hasStruckText = true
        } else {
            builder.place(in: run.scripts ?? [])
            builder.append(bytes)
        }
    }
}
