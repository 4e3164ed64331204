extension HTMLTag {
    /// What an element means for the layout of its text.
    enum Layout: Equatable {
        case inline
        /// A block of the given kind, or of the kind around it.
        case block(TextBlock.Kind?)
        case lineBreak, rowGroup, row, cell
    }

    private static let blocks: Set<String> = [
        "address", "article", "aside", "blockquote", "body", "caption", "center", "dd", "details", "div", "dl", "dt",
        "fieldset", "figcaption", "figure", "footer", "form", "header", "hgroup", "hr", "legend", "main", "nav", "ol",
        "p", "search", "section", "summary", "table", "ul",
    ]
    /// Their text is code, a control's label, a reading aid, or shown only by browsers that lack a feature.
    private static let unread: Set<String> = [
        "annotation", "annotation-xml", "audio", "button", "canvas", "datalist", "desc", "dialog", "iframe", "metadata",
        "noembed",
        "noframes", "noscript", "object", "rp", "rt", "rtc",
        "script", "select", "style", "template", "textarea", "title", "video",
    ]
    /// The classes with which common site generators hide text, or mark the link to a heading.
    private static let unreadClasses: Set<Substring> = ["headerlink", "mw-editsection", "sr-only", "visually-hidden"]
    /// The starts of the classes of a formula's second copy, and of icon fonts, whose text names the icon.
    private static let drawnClasses = ["katex-html", "MathJax_Preview", "material-icons", "material-symbols"]
    private static let navigationRoles: Set<String> = ["contentinfo", "menu", "menubar", "navigation", "search"]
    /// Pages from before HTML5 have these as a class or an ID.
    private static let navigationNames: Set<Substring> = [
        "breadcrumb", "breadcrumbs", "nav", "navbar", "navbox", "navfooter", "navheader", "navigation",
    ]

    var layout: Layout {
        switch name {
        case "h1", "h2", "h3", "h4", "h5", "h6": .block(.heading)
        // A label in an SVG drawing.
        case "text": .block(nil)
        case "li": .block(.list)
        case "pre", "listing", "plaintext", "xmp": .block(.code)
        case "br": .lineBreak
        case "thead", "tbody", "tfoot": .rowGroup
        case "tr": .row
        case "td", "th": .cell
        default: Self.blocks.contains(name) ? .block(nil) : .inline
        }
    }

    var columnSpan: Int { attributes["colspan"].flatMap { Int($0) } ?? 1 }

    /// Zero stands for all remaining rows.
    var rowSpan: Int { attributes["rowspan"].flatMap { Int($0) }.map { $0 == 0 ? .max : $0 } ?? 1 }

    /// Whether it holds the source of a formula for MathJax 2.
    var isTeX: Bool { name == "script" && attributes["type"]?.hasPrefix("math/tex") == true }

    var isMain: Bool { name == "main" || attributes["role"] == "main" }

    /// Whether a footer inside it is its own, rather than the page's.
    var isContent: Bool {
        isMain || ["article", "blockquote", "details", "fieldset", "figure", "section"].contains(name)
    }

    var isStruck: Bool { ["del", "s", "strike"].contains(name) || style.contains("line-through") }

    var script: Script? {
        if name == "sup" || style.contains("vertical-align:super") { return .raised }
        return name == "sub" || style.contains("vertical-align:sub") ? .lowered : nil
    }

    /// The first font that it asks for.
    var font: Substring? {
        let declared = style.split(separator: ";").last { $0.hasPrefix("font-family:") }?.trimmingPrefix("font-family:")
        return (declared ?? attributes["face"]?[...])?.prefix { $0 != "," }
    }

    /// The character that a picture stands for, such as an ornate initial or an emoji.
    var picturedCharacter: String? { name == "img" && attributes["alt"]?.count == 1 ? attributes["alt"] : nil }

    /// Whether it marks where a page of the printed edition begins, which may be inside a sentence.
    var isPageBreak: Bool { hasBookRole("pagebreak") || classes.contains("pagenum") }

    var isNoteReference: Bool { hasBookRole("noteref") }

    /// Whether a reader of the page does not see its text.
    var isUnread: Bool {
        if isTeX { return false }
        if classes.contains(where: { Self.drawnClasses.contains(where: $0.hasPrefix) }) { return true }
        // MathJax 2 draws a formula beside its source.
        if attributes["id"]?.hasPrefix("MathJax-Element-") == true, name != "script" { return true }
        // These are icons. Elsewhere the attribute also marks real text, such as the page behind a dialog.
        if attributes["aria-hidden"] == "true", ["i", "svg"].contains(name) { return true }
        if Self.unread.contains(name) || classes.contains(where: Self.unreadClasses.contains) { return true }
        // Some pages stay hidden until a script has run.
        guard name != "html", name != "body" else { return false }
        // MediaWiki hides a formula, and shows a picture of it.
        guard !classes.contains("mwe-math-mathml-a11y") else { return false }
        return attributes["hidden"].map { $0 != "until-found" } ?? false || style.contains("display:none")
    }

    /// - Parameter isInContent: Whether it is inside an element that `isContent`.
    func isNavigation(isInContent: Bool) -> Bool {
        guard name != "html", name != "body" else { return false }
        return name == "nav" || name == "footer" && !isInContent
            || Self.navigationRoles.contains(attributes["role"] ?? "")
            || classes.contains(where: Self.navigationNames.contains)
            || name != "section" && Self.navigationNames.contains(attributes["id"]?[...] ?? "") && layout == .block(nil)
    }

    private func hasBookRole(_ role: Substring) -> Bool {
        attributes["role"]?.trimmingPrefix("doc-") == role
            || attributes["epub:type"]?.split(separator: " ").contains(role) == true
    }

    private var style: String { attributes["style"]?.lowercased().filter { !$0.isWhitespace } ?? "" }

    private var classes: [Substring] { attributes["class"]?.split(separator: " ") ?? [] }
}
