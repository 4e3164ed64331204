/// The XML of a workbook apart from its rows.
struct WorkbookParts {
    static let typePrefix = "application/vnd.openxmlformats-officedocument.spreadsheetml."
    static let declaration = #"<?xml version="1.0" encoding="UTF-8" standalone="yes"?>"#
    /// The style that keeps a text from becoming a formula when somebody edits its cell.
    static let quotedStyle = 1
    /// The header stays in view.
    static let sheetStart = """
        <worksheet xmlns="\(mainSchema)"><sheetViews><sheetView workbookViewId="0">
        <pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>
        <sheetFormatPr defaultColWidth="24" defaultRowHeight="15"/><sheetData>
        """
    static let sheetEnd = "</sheetData></worksheet>"

    private static let mainSchema = "http://schemas.openxmlformats.org/spreadsheetml/2006/main"
    private static let packageSchema = "http://schemas.openxmlformats.org/package/2006"
    private static let linkSchema = "http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    private static let styles = """
        <styleSheet xmlns="\(mainSchema)">
        <fonts count="1"><font><sz val="11"/><name val="Calibri"/></font></fonts>
        <fills count="2"><fill><patternFill patternType="none"/></fill>
        <fill><patternFill patternType="gray125"/></fill></fills>
        <borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>
        <cellStyleXfs count="1"><xf numFmtId="0" fontId="0" fillId="0" borderId="0"/></cellStyleXfs>
        <cellXfs count="2"><xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0"/>
        <xf numFmtId="0" fontId="0" fillId="0" borderId="0" xfId="0" quotePrefix="1"/></cellXfs>
        <cellStyles count="1"><cellStyle name="Normal" xfId="0" builtinId="0"/></cellStyles>
        </styleSheet>
        """

    let sheetCount: Int

    static func path(ofSheet number: Int) -> String { "worksheets/sheet\(number).xml" }

    var all: KeyValuePairs<String, String> {
        [
            "[Content_Types].xml": contentTypes,
            "_rels/.rels": Self.links(to: [("officeDocument", "xl/workbook.xml")]),
            "xl/_rels/workbook.xml.rels": Self.links(to: children),
            "xl/workbook.xml": workbook,
            "xl/styles.xml": Self.styles,
        ]
    }

    private var children: [(type: String, path: String)] {
        (1...sheetCount).map { (type: "worksheet", path: Self.path(ofSheet: $0)) } + [
            (type: "styles", path: "styles.xml")
        ]
    }

    private var contentTypes: String {
        let overrides = ([(type: "sheet.main", path: "workbook.xml")] + children).map {
            #"<Override PartName="/xl/\#($0.path)" ContentType="\#(Self.typePrefix)\#($0.type)+xml"/>"#
        }
        return """
            <Types xmlns="\(Self.packageSchema)/content-types">
            <Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
            <Default Extension="xml" ContentType="application/xml"/>\(overrides.joined())</Types>
            """
    }

    private var workbook: String {
        let sheets = (1...sheetCount).map { #"<sheet name="Sheet\#($0)" sheetId="\#($0)" r:id="rId\#($0)"/>"# }
        return """
            <workbook xmlns="\(Self.mainSchema)" xmlns:r="\(Self.linkSchema)">
            <bookViews><workbookView/></bookViews><sheets>\(sheets.joined())</sheets></workbook>
            """
    }

    private static func links(to parts: [(type: String, path: String)]) -> String {
        let links = zip(1..., parts).map { number, part in
            #"<Relationship Id="rId\#(number)" Type="\#(linkSchema)/\#(part.type)" Target="\#(part.path)"/>"#
        }
        return #"<Relationships xmlns="\#(packageSchema)/relationships">\#(links.joined())</Relationships>"#
    }
}
