/// The direction in which text runs on the unrotated page.
enum PDFDirection: CaseIterable {
    case right, up, left, down

    /// A point as it lies when the page is turned so that the text is level.
    func turn(_ x: Double, _ y: Double) -> (along: Double, down: Double) {
        switch self {
        case .right: (x, -y)
        case .up: (y, x)
        case .left: (-x, y)
        case .down: (-y, -x)
        }
    }
}

/// A printed character, ligature or syllable. Lengths are points, on a page that is turned so that the text is level.
struct PDFGlyph {
    /// In reading order, and never empty.
    var text: String
    let run: PDFRun
    var direction: PDFDirection
    /// Where the pen stood. The glyph may reach further to the left.
    var origin: Double
    var left: Double
    var right: Double
    /// The distance from the top of the page.
    var baseline: Double
    var pageHeight: Double
    let size: Double
    /// Whether it is printed diagonally.
    var isSlanted = false
    /// Whether it stands upright in a column.
    var isVertical = false
    /// Whether PDFium finds a space before it, which is reliable only in simple scripts.
    var isAfterSpace = false

    var first: Unicode.Scalar { text.unicodeScalars.first ?? " " }
    var isSpace: Bool { text == " " }
    var middle: Double { (left + right) / 2 }
}

extension [PDFGlyph] {
    /// The glyphs as the file draws them. PDFium sorts those of one height from left to right.
    var inDrawingOrder: [PDFGlyph] { sorted { $0.run.order < $1.run.order } }
}
