/// A printed line.
struct PDFLine {
    /// A tab stands for a wide gap or a row of dots.
    let utf8: [UInt8]
    let shape: LineShape
    let direction: PDFDirection
    let isRightToLeft: Bool
    let left: Double
    let right: Double
    let baseline: Double
    let pageHeight: Double
    /// The font size of its larger glyphs: neither that of small capitals and indices, nor that of an initial.
    let size: Double

    var text: String { String(decoding: utf8, as: UTF8.self) }
    /// Whether it has columns, as a row of a table has.
    var isRow: Bool { utf8.contains(0x09) }

    func isIndented(from edges: (left: Double, right: Double)) -> Bool {
        (isRightToLeft ? edges.right - right : left - edges.left) > 0.7 * size
    }

    func hasSize(of other: PDFLine) -> Bool { abs(size - other.size) <= 0.06 * max(size, other.size) }
}
