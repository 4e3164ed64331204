import Testing

@testable import TableIO

/// `people.xlsx` has a sheet of notes, a hidden one, and a table that starts at C3.
@Suite("Excel workbooks")
struct WorkbookTests {
    private let scratch = Scratch()

    @Test("Cells are the text that the sheet shows")
    func cells() throws {
        let table = try TableReader.read(fixture("people.xlsx"))
        #expect(table.names == ["name", "height", "born", "seen", "member", "sum"])
        #expect(table.texts("name") == ["Zoë, \"Z\"", "two\nlines", "007"])
        #expect(table.texts("height") == ["0.3", "180", "1e+20"])
        #expect(table.texts("born") == ["1990-02-28", "1990-02-28", "1900-01-01"])
        #expect(table.texts("seen") == ["2024-02-29 12:30:15", nil, nil])
        #expect(table.texts("member") == ["true", "false", nil])
        #expect(table.texts("sum") == [nil, nil, "3"])
        #expect(table.notes.map(\.code) == [.part, .format])
    }

    @Test("Batches have the rows of the whole sheet")
    func batches() throws {
        let batches = try TableBatches(fixture("people.xlsx"), options: TableOptions(sheet: "3"))
        #expect(try batches.next()?.texts("name") == ["Zoë, \"Z\"", "two\nlines", "007"])
        #expect(try batches.next() == nil)
    }

    @Test("A sheet is named, or numbered from 1, hidden or not")
    func sheets() throws {
        let path = fixture("people.xlsx")
        for sheet in ["Old", "2"] {
            #expect(
                try TableReader.read(path, options: TableOptions(sheet: sheet)).texts("name") == ["nobody", "nobody"])
        }
        let error = #expect(throws: TableError.self) { try TableReader.read(path, options: TableOptions(sheet: "4")) }
        #expect(error?.message == "there is no sheet '4'; there are 'Notes', 'Old', 'People'")
    }

    @Test(
        "Number formats tell dates from numbers",
        arguments: [
            ("yyyy\\-mm\\-dd", .date), ("[$-409]d-mmm-yy h:mm AM/PM;@", .dateAndTime), ("[h]:mm:ss", .time),
            ("mm:ss.0", .time), ("mmmm", .date), ("General", nil), ("0.00 \"days\"", nil), ("[Red]#,##0\\d", nil),
            ("0.00E+00", nil), ("_-* #,##0.00_-", nil), ("#,##0;[Red]-d", nil),
        ] as [(String, SerialDate.Format?)])
    func formats(code: String, format: SerialDate.Format?) {
        #expect(NumberFormats.format(code) == format)
    }

    @Test("Both the 1900 and 1904 date systems are supported")
    func dates() {
        let dates = SerialDate(startsIn1904: false)
        #expect(dates.text(1, .date) == "1900-01-01")
        #expect(dates.text(59, .date) == "1900-02-28")
        #expect(dates.text(61, .date) == "1900-03-01")
        #expect(dates.text(45_351.75, .date) == "2024-02-29 18:00:00")
        #expect(dates.text(2_958_465, .date) == "9999-12-31")
        #expect(dates.text(0.5, .time) == "12:00:00")
        #expect(dates.text(1.25, .time) == "30:00:00")
        #expect(dates.text(45_351.521007, .dateAndTime) == "2024-02-29 12:30:15.005")
        #expect(dates.text(-1, .date) == nil)
        #expect(SerialDate(startsIn1904: true).text(43_889, .date) == "2024-02-29")
    }
}
