internal import QuorumCore
internal import TableIO

/// Finds the text of an HTML page, without scripts, styles and navigation.
///
/// If the page marks its main content, only that is taken. The chapters of a book are read into one text.
final class WebPage: HTMLHandler {
    /// An open element, and what holds inside it.
    private struct Element {
        var layout = HTMLTag.Layout.inline
        var kind = TextBlock.Kind.paragraph
        var region = Region.other
        var isUnread = false
        var isInContent = false
        var isStruck = false
        var isNoteReference = false
        var isPageBreak = false
        /// For an EPUB `switch`: whether one of its branches has been read.
        var hasChosenBranch = false
        var scripts: [Script] = []
        var font: SymbolFont?
    }

    private enum Region: Int, CaseIterable { case main, navigation, other }

    private static let maxScriptDepth = 4

    private let isBook: Bool
    private var open: [Element]
    private var builders = Region.allCases.map { _ in ParagraphBuilder() }
    private var formula: Formula?
    private var hasStruckText = false

    init(isBook: Bool = false) {
        self.isBook = isBook
        open = [Element(isInContent: isBook)]
    }

    static func extract(_ html: [UInt8], name: String) throws(TableError) -> Extract {
        let page = WebPage()
        try page.read(html, name: name)
        let extract = page.extract()
        guard !extract.paragraphs.isEmpty else {
            throw TableError(
                .empty, name,
                "it has no text outside of scripts and navigation; open it in a browser, and save or print it from there"
            )
        }
        return extract
    }

    func read(_ html: [UInt8], name: String) throws(TableError) {
        let isXML = isBook || name.lowercased().hasSuffix(".xhtml") || XHTML.isDeclared(in: html)
        try HTMLParser.parse(isXML ? XHTML.asHTML(html) : html, name: name, into: self)
        if let problem = formula?.problem { throw TableError(.malformed, name, problem) }
        for index in builders.indices { builders[index].endParagraph() }
    }

    /// The text of all that was read.
    func extract() -> Extract {
        let main = builders[0].paragraphs
        let navigation = builders[1].paragraphs
        let other = builders[2].paragraphs
        let words = (navigation + (main.isEmpty ? [] : other)).map { $0.utf8.split(whereSeparator: \.isBlank).count }
        let what: Message = main.isEmpty ? "navigation" : "navigation and other text around the page's main content"
        var extract = Extract(paragraphs: main.isEmpty ? other : main)
        if !words.isEmpty { extract.warnings.append("left out \(what) (words: \(words.reduce(0, +)))") }
        if hasStruckText { extract.warnings.append(Extract.struckTextWarning) }
        return extract
    }

    func start(_ tag: HTMLTag) -> Bool {
        var element = open[open.count - 1]
        element.isUnread = element.isUnread || tag.isUnread || skipsBranch(tag)
        element.hasChosenBranch = false
        element.layout = element.isUnread ? .inline : tag.layout
        if element.layout != .inline, element.layout != .lineBreak { builders[element.region.rawValue].endParagraph() }
        if tag.isMain, !isBook {
            element.region = .main
        } else if tag.isNavigation(isInContent: element.isInContent) {
            element.region = .navigation
        }
        element.isInContent = element.isInContent || tag.isContent
        element.isStruck = element.isStruck || tag.isStruck
        if let script = tag.script, element.scripts.count < Self.maxScriptDepth { element.scripts.append(script) }
        element.isNoteReference = element.isNoteReference || tag.isNoteReference
        element.isPageBreak = element.isPageBreak || tag.isPageBreak
        if let font = tag.font { element.font = SymbolFont(name: font) }
        formula?.start(tag.name, properties: tag.attributes)
        if formula == nil, tag.name == "math", !element.isUnread { formula = Formula(writing: MathML.write) }
        switch element.layout {
        case .block(let kind): element.kind = kind ?? element.kind
        case .lineBreak: builders[element.region.rawValue].breakLine()
        case .rowGroup: builders[element.region.rawValue].beginRowGroup()
        case .row: builders[element.region.rawValue].beginRow()
        case .cell: builders[element.region.rawValue].beginCell(columnSpan: tag.columnSpan, rowSpan: tag.rowSpan)
        case .inline: break
        }
        open.append(element)
        if var character = tag.picturedCharacter { character.withUTF8(text) }
        return formula?.problem == nil
    }

    /// Of an EPUB `switch`, only the first branch in MathML is read, or else the default.
    private func skipsBranch(_ tag: HTMLTag) -> Bool {
        guard tag.name == "epub:case" || tag.name == "epub:default" else { return false }
        let isUnderstood = tag.attributes["required-namespace"]?.hasSuffix("/MathML") ?? true
        guard isUnderstood, !open[open.count - 1].hasChosenBranch else { return true }
        open[open.count - 1].hasChosenBranch = true
        return false
    }

    func end() {
        guard open.count > 1, let element = open.popLast() else { return }
        if let text = formula?.end() {
            formula = nil
            builders[element.region.rawValue].kind = element.kind
            if !element.isStruck { builders[element.region.rawValue].append(formula: text) }
        }
        switch element.layout {
        case .block, .cell: builders[element.region.rawValue].endParagraph()
        case .rowGroup: builders[element.region.rawValue].endRowGroup()
        case .row: builders[element.region.rawValue].endRow()
        case .inline, .lineBreak: break
        }
    }

    func text(_ utf8: UnsafeBufferPointer<UInt8>) {
        let element = open[open.count - 1]
        guard !element.isUnread, !(element.isPageBreak && Self.isPageLabel(utf8)) else { return }
        guard !element.isStruck else {
            hasStruckText = true
            return
        }
        if let current = formula?.current {
            let text = MathML.textElements.contains(current) ? ArraySlice(utf8) : ArraySlice(utf8).trimmed
            if !text.isEmpty { formula?.append(text) }
            return
        }
        builders[element.region.rawValue].place(in: element.isNoteReference ? [.raised] : element.scripts)
        builders[element.region.rawValue].kind = element.kind
        if let font = element.font {
            builders[element.region.rawValue].append(font.text(for: utf8).utf8)
        } else {
            builders[element.region.rawValue].append(utf8)
        }
    }

    /// Matches `17`, `xiv` and `[Pg 17]`. Some books also have prose inside a page break.
    private static func isPageLabel(_ utf8: UnsafeBufferPointer<UInt8>) -> Bool {
        guard ArraySlice(utf8).trimmed.count <= 12,
            let last = utf8.split(whereSeparator: { !$0.isLetter && !$0.isASCIIDigit }).last
        else { return false }
        return last.allSatisfy { $0.isASCIIDigit || "ivxl".utf8.contains($0) }
    }
}
