internal import QuorumCore
internal import TableIO

/// The formatting of a run of text, as far as it changes the meaning. A property is nil if it is inherited.
struct RunFormat {
    var font: String?
    var isHidden: Bool?
    var isStruck: Bool?
    var scripts: [Script]?

    /// Returns false if the element is none of these properties.
    mutating func read(_ element: XMLElement) -> Bool {
        let name = element.name
        if name == "rFonts" {
            font = element.text("asciiTheme") ?? element.text("ascii") ?? font
        } else if name == "vanish" {
            isHidden = element.isOn
        } else if name == "strike" || name == "dstrike" {
            isStruck = isStruck == true || element.isOn
        } else if name == "vertAlign" {
            scripts = ["superscript": [.raised], "subscript": [.lowered]][element.text("val") ?? ""] ?? []
        } else {
            return false
        }
        return true
    }

    /// Applies a character style to a paragraph style. If both strike or both hide the text, they cancel out.
    func toggling(_ paragraph: RunFormat) -> RunFormat {
        var format = inheriting(from: paragraph)
        if isStruck == true, paragraph.isStruck == true { format.isStruck = false }
        if isHidden == true, paragraph.isHidden == true { format.isHidden = false }
        return format
    }

    func inheriting(from base: RunFormat) -> RunFormat {
        RunFormat(
            font: font ?? base.font, isHidden: isHidden ?? base.isHidden, isStruck: isStruck ?? base.isStruck,
            scripts: scripts ?? base.scripts)
    }
}

/// The character and paragraph styles of a Word document.
final class WordStyles: XMLHandler {
    private typealias Style = (base: String?, format: RunFormat)

    let isDone = false
    let problem: Message? = nil

    /// Ends a cycle of styles that are based on each other.
    private static let maxBases = 20

    private var styles: [String: Style] = [:]
    private var open: String?

    func format(of id: String?) -> RunFormat {
        guard let style = id.flatMap({ styles[$0] }) else { return RunFormat() }
        return sequence(first: style) { $0.base.flatMap { self.styles[$0] } }.prefix(Self.maxBases)
            .reduce(RunFormat()) { $0.inheriting(from: $1.format) }
    }

    func start(_ element: XMLElement) {
        if element.name == "style", let id = element.text("styleId") {
            open = id
            styles[id] = (nil, RunFormat())
        } else if element.name == "rPrChange" {
            // The style's earlier formatting comes last.
            open = nil
        } else if let open, styles[open]?.format.read(element) == false, element.name == "basedOn" {
            styles[open]?.base = element.text("val")
        }
    }

    func end(_ name: XMLName) {
        if name == "style" { open = nil }
    }

    func text(_ bytes: UnsafeBufferPointer<UInt8>) {}
}

extension XMLElement {
    /// The value of one of Word's switches, which are on unless they say otherwise.
    var isOn: Bool { !["0", "false", "off"].contains(text("val")) }
}
