internal import QuorumCore

/// The index of an Excel workbook: its sheets and their paths in the zip archive.
struct Workbook {
    struct Sheet {
        let name: String
        let isHidden: Bool
        /// The path of the sheet's XML in the archive.
        let part: String
    }

    let sheets: [Sheet]
    let dates: SerialDate
    private let parts: WorkbookParts
    private let relations: Relations

    /// - Parameter path: the path to report in errors.
    init(_ file: SeekableFile, path: String) throws(TableError) {
        parts = try WorkbookParts(file, path: path)
        let relations = Relations()
        let directory = Directory()
        try parts.reader("xl/_rels/workbook.xml.rels", relations).readAll()
        try parts.reader("xl/workbook.xml", directory).readAll()
        self.relations = relations
        dates = SerialDate(startsIn1904: directory.startsIn1904)
        sheets = directory.sheets.compactMap { sheet in
            guard let relation = relations.byID[sheet.id], relation.type.hasSuffix("/worksheet") else { return nil }
            return Sheet(name: sheet.name, isHidden: sheet.isHidden, part: relation.part)
        }
        guard !sheets.isEmpty else {
            throw TableError(.empty, path, "the workbook has no sheet with cells; check the program that wrote it")
        }
    }

    func reader(of sheet: Sheet, _ handler: any XMLHandler) throws(TableError) -> XMLReader {
        try parts.reader(sheet.part, handler)
    }

    func sharedStrings() throws(TableError) -> UTF8Column {
        let strings = SharedStrings()
        if let part = relations.part(ofType: "/sharedStrings") { try parts.reader(part, strings).readAll() }
        return strings.texts
    }

    func dateFormats() throws(TableError) -> [SerialDate.Format?] {
        let formats = NumberFormats()
        if let part = relations.part(ofType: "/styles") { try parts.reader(part, formats).readAll() }
        return formats.dates
    }
}

/// The files in a workbook.
private struct WorkbookParts {
    private let file: SeekableFile
    private let path: String
    private let names: [String]

    init(_ file: SeekableFile, path: String) throws(TableError) {
        (self.file, self.path) = (file, path)
        names = try ZipArchive.members(of: file, path: path)
    }

    func reader(_ part: String, _ handler: any XMLHandler) throws(TableError) -> XMLReader {
        // Some writers reference a part with a different case than its file name.
        let name = names.first { $0 == part } ?? names.first { $0.lowercased() == part.lowercased() } ?? part
        return try XMLReader(ZipMember(name, in: file, path: path), handler, path: path, part: name)
    }
}

/// Parses `xl/workbook.xml`, which lists the sheets.
private final class Directory: XMLHandler {
    let isDone = false
    let problem: Message? = nil
    private(set) var sheets: [(name: String, id: String, isHidden: Bool)] = []
    private(set) var startsIn1904 = false

    func start(_ element: XMLElement) {
        if element.name == "sheet" {
            let isHidden = element.text("state").map { $0 != "visible" } ?? false
            sheets.append((element.text("name") ?? "", element.text("id") ?? "", isHidden))
        } else if element.name == "workbookPr" {
            startsIn1904 = ["1", "true"].contains(element.text("date1904"))
        }
    }

    func end(_ name: XMLName) {}
    func text(_ bytes: UnsafeBufferPointer<UInt8>) {}
}

/// Parses `xl/_rels/workbook.xml.rels`, which maps relationship IDs to files in the archive.
private final class Relations: XMLHandler {
    let isDone = false
    let problem: Message? = nil
    private(set) var byID: [String: (type: String, part: String)] = [:]

    func start(_ element: XMLElement) {
        guard element.name == "Relationship", let id = element.text("Id"), let target = element.text("Target") else {
            return
        }
        byID[id] = (element.text("Type") ?? "", target.hasPrefix("/") ? String(target.dropFirst()) : "xl/" + target)
    }

    func end(_ name: XMLName) {}
    func text(_ bytes: UnsafeBufferPointer<UInt8>) {}

    func part(ofType type: String) -> String? { byID.values.first { $0.type.hasSuffix(type) }?.part }
}
