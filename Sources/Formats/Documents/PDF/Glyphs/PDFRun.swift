internal import CPDFium
internal import Foundation

/// The glyphs that one command of a page draws, which PDFium calls a text object.
final class PDFRun {
    /// The `ActualText` that a file gives for the glyphs of one or more runs, as for a syllable of Hindi.
    struct Replacement {
        let id: Int
        let text: String
    }

    /// A run without ink, which PDFium does not report: a space, or the zero-width non-joiner of Persian.
    struct Blank {
        let text: String
        let position: (x: Double, y: Double)
    }

    /// Its position among the page's runs.
    let order: Int
    let font: FPDF_FONT?
    /// Whether it is translucent, or of a light colour other than white.
    let isFaint: Bool
    let replacement: Replacement?
    /// The blanks that are drawn just before it.
    private(set) var blanks: [Blank] = []

    private init(_ object: FPDF_PAGEOBJECT, order: Int) {
        self.order = order
        font = FPDFTextObj_GetFont(object)
        var (red, green, blue, alpha): (UInt32, UInt32, UInt32, UInt32) = (0, 0, 0, 255)
        FPDFPageObj_GetFillColor(object, &red, &green, &blue, &alpha)
        isFaint = (1...160).contains(alpha) || (150..<250).contains(min(red, green, blue))
        replacement =
            Self.marks(of: object).compactMap { mark in
                Self.text("ActualText", of: mark).map { Replacement(id: Int(bitPattern: mark), text: $0) }
            }.first
    }

    /// Finds the runs of a page, and removes their tags from the loaded page.
    ///
    /// PDFium would otherwise apply the replacements itself. It repeats some, reverses others, and loses their widths.
    static func take(from page: FPDF_PAGE) -> [FPDF_PAGEOBJECT: PDFRun] {
        var runs: [FPDF_PAGEOBJECT: PDFRun] = [:]
        var blanks: [Blank] = []
        // PDFium limits how deep forms nest.
        func visit(_ object: FPDF_PAGEOBJECT?, in forms: [FPDF_PAGEOBJECT]) {
            let type = FPDFPageObj_GetType(object)
            guard let object, type == FPDF_PAGEOBJ_TEXT || type == FPDF_PAGEOBJ_FORM else { return }
            if type == FPDF_PAGEOBJ_FORM {
                for index in 0..<max(FPDFFormObj_CountObjects(object), 0) {
                    visit(FPDFFormObj_GetObject(object, UInt(index)), in: [object] + forms)
                }
                return
            }
            let run = PDFRun(object, order: runs.count)
            runs[object] = run
            var (left, bottom, right, top): (Float, Float, Float, Float) = (0, 0, 0, 0)
            FPDFPageObj_GetBounds(object, &left, &bottom, &right, &top)
            if right - left < 0.01 {
                let joiner = ["\u{200C}", "\u{200D}"].first { $0 == run.replacement?.text ?? "" }
                blanks.append(Blank(text: joiner ?? " ", position: origin(of: [object] + forms)))
            } else {
                (run.blanks, blanks) = (blanks, [])
            }
        }
        for index in 0..<max(FPDFPage_CountObjects(page), 0) {
            visit(FPDFPage_GetObject(page, index), in: [])
        }
        // Runs share their marks, so none is removed before all are read.
        for (object, run) in runs where run.replacement != nil {
            for mark in marks(of: object) { FPDFPageObj_RemoveMark(object, mark) }
        }
        return runs
    }

    /// - Parameter objects: An object, and the forms around it from the inside out.
    private static func origin(of objects: [FPDF_PAGEOBJECT]) -> (x: Double, y: Double) {
        var (x, y): (Float, Float) = (0, 0)
        for object in objects {
            var matrix = FS_MATRIX()
            FPDFPageObj_GetMatrix(object, &matrix)
            let across: Float = matrix.a * x + matrix.c * y + matrix.e
            y = matrix.b * x + matrix.d * y + matrix.f
            x = across
        }
        return (Double(x), Double(y))
    }

    private static func marks(of object: FPDF_PAGEOBJECT) -> [FPDF_PAGEOBJECTMARK] {
        (0..<max(FPDFPageObj_CountMarks(object), 0)).compactMap { FPDFPageObj_GetMark(object, UInt($0)) }
    }

    /// Returns nil for an empty text, and for PDF's own 8-bit encoding beyond ASCII, which is left to PDFium.
    private static func text(_ key: String, of mark: FPDF_PAGEOBJECTMARK) -> String? {
        var length: UInt = 0
        guard FPDFPageObjMark_GetParamBlobValue(mark, key, nil, 0, &length) != 0 else { return nil }
        var bytes = [UInt8](repeating: 0, count: Int(length))
        FPDFPageObjMark_GetParamBlobValue(mark, key, &bytes, length, &length)
        let isWide = bytes.starts(with: [0xFE, 0xFF]) || bytes.starts(with: [0xFF, 0xFE])
        guard let text = String(bytes: bytes, encoding: isWide ? .utf16 : .utf8), !text.isEmpty else { return nil }
        return String(String.UnicodeScalarView(text.unicodeScalars.map { $0.value < 0x20 ? " " : $0 }))
    }
}
