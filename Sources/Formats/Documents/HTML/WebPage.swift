internal import QuorumCore
internal import TableIO

/// Finds the text of an HTML page, without scripts, styles and navigation.
///
/// If the page marks its main content, only that is taken.
final class WebPage: HTMLHandler {
    /// An open element, and what holds inside it.
    private struct Element {
        var layout = HTMLTag.Layout.inline
        var kind = TextBlock.Kind.paragraph
        var region = Region.other
        var isUnread = false
        var isInContent = false
        var isStruck = false
        var scripts: [Script] = []
    }

    private enum Region: Int, CaseIterable { case main, navigation, other }

    /// The parser takes time in proportion to the depth for every stray end tag.
    private static let maxDepth = 2000
    private static let maxScriptDepth = 4

    private var open = [Element()]
    private var builders = Region.allCases.map { _ in ParagraphBuilder() }
    private var formula: Formula?
    private var hasStruckText = false
    private var problem: Message?

    static func extract(_ html: [UInt8], name: String) throws(TableError) -> Extract {
        let page = WebPage()
        HTMLParser.parse(html, into: page)
        if let problem = page.problem { throw TableError(.malformed, name, problem) }
        let texts = Region.allCases.map { region in
            page.builders[region.rawValue].endParagraph()
            return page.builders[region.rawValue].paragraphs
        }
        let (main, navigation, other) = (texts[0], texts[1], texts[2])
        guard !main.isEmpty || !other.isEmpty else {
            throw TableError(
                .empty, name,
                "it has no text outside of scripts and navigation; open it in a browser, and save or print it from there"
            )
        }
        let words = (navigation + (main.isEmpty ? [] : other)).map { $0.utf8.split(whereSeparator: \.isBlank).count }
        let what: Message = main.isEmpty ? "navigation" : "navigation and other text around the page's main content"
        var extract = Extract(paragraphs: main.isEmpty ? other : main)
        if !words.isEmpty { extract.warnings.append("left out \(what) (words: \(words.reduce(0, +)))") }
        if page.hasStruckText { extract.warnings.append(Extract.struckTextWarning) }
        return extract
    }

    func start(_ tag: HTMLTag) -> Bool {
        var element = open[open.count - 1]
        element.isUnread = element.isUnread || tag.isUnread
        element.layout = element.isUnread ? .inline : tag.layout
        if element.layout != .inline, element.layout != .lineBreak { builders[element.region.rawValue].endParagraph() }
        if tag.isMain {
            element.region = .main
        } else if tag.isNavigation(isInContent: element.isInContent) {
            element.region = .navigation
        }
        element.isInContent = element.isInContent || tag.isContent
        element.isStruck = element.isStruck || tag.isStruck
        if let script = tag.script, element.scripts.count < Self.maxScriptDepth { element.scripts.append(script) }
        formula?.start(tag.name, properties: tag.attributes)
        if formula == nil, tag.name == "math", !element.isUnread { formula = Formula(writing: MathML.write) }
        switch element.layout {
        case .block(let kind): element.kind = kind ?? element.kind
        case .lineBreak: builders[element.region.rawValue].breakLine()
        case .row: builders[element.region.rawValue].beginRow()
        case .cell: builders[element.region.rawValue].beginCell()
        case .inline: break
        }
        open.append(element)
        if open.count > Self.maxDepth {
            problem = "its elements are nested more than \(Self.maxDepth) deep; save it from a browser as text"
        }
        problem = problem ?? formula?.problem
        return problem == nil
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
        case .row: builders[element.region.rawValue].endRow()
        case .inline, .lineBreak: break
        }
    }

    func text(_ utf8: UnsafeBufferPointer<UInt8>) {
        let element = open[open.count - 1]
        guard !element.isUnread else { return }
        guard !element.isStruck else {
            hasStruckText = true
            return
        }
        if let current = formula?.current {
            let text = MathML.textElements.contains(current) ? ArraySlice(utf8) : ArraySlice(utf8).trimmed
            if !text.isEmpty { formula?.append(text) }
            return
        }
        builders[element.region.rawValue].place(in: element.scripts)
        builders[element.region.rawValue].kind = element.kind
        builders[element.region.rawValue].append(utf8)
    }
}
