import QuorumCore
import Testing

@testable import TableIO

@Suite("CSV and TSV")
struct DelimitedTests {
    private let scratch = Scratch()

    @Test("Cells are text, whatever they look like")
    func text() throws {
        let table = try scratch.read("x.csv", "id,when,n\n007,2024-01-02,1e5\nNaN,null,\n")
        #expect(table.names == ["id", "when", "n"])
        #expect(table.texts("id") == ["007", "NaN"])
        #expect(table.texts("when") == ["2024-01-02", "null"])
        #expect(table.texts("n") == ["1e5", nil])
    }

    @Test(
        "RFC 4180 quoting",
        arguments: [
            ("a,b\r\n\"x,\"\"y\"\"\",\"1\n2\r\n3\"\r\n", ["x,\"y\"", "1\n2\r\n3"]),
            ("a,b\n\"\",x\n", ["", "x"]),
            ("a,b\nit's \"so\",\"\"\"\"", ["it's \"so\"", "\""]),
            ("\u{FEFF}\"a\",\"b\"\r1,2\r", ["1", "2"]),
            ("\n\na,b\n\n1,2\n\n", ["1", "2"]),
            ("a,b\né,日本語", ["é", "日本語"]),
        ])
    func quoting(text: String, row: [String]) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.rowCount == 1)
        #expect(table.texts("a") + table.texts("b") == row)
    }

    @Test("Cells that straddle chunks come out whole")
    func chunks() throws {
        let text = "id,text\r\n1,\"été, \"\"deux\"\"\nlignes\"\r\n2,b\r\n"
        let whole = try scratch.read("x.csv", text)
        let bytes = Array(text.utf8)
        for length in 1...bytes.count {
            var parser = DelimitedParser(path: "x.csv")
            for start in stride(from: 0, to: bytes.count, by: length) {
                try bytes[start..<min(start + length, bytes.count)].withUnsafeBufferPointer {
                    (chunk) throws(TableError) in try parser.consume(chunk)
                }
            }
            let table = try parser.finish()
            #expect(table.texts("text") == whole.texts("text"))
            #expect(table.texts("id") == ["1", "2"])
        }
    }

    @Test("Blank lines are rows in a single-column table")
    func oneColumn() throws {
        let table = try scratch.read("x.csv", "text\na\n\n\"\"\nb\n\n\n")
        #expect(table.texts("text") == ["a", nil, "", "b"])
        #expect((0..<4).map { table.lines.line(of: $0) } == [2, 3, 4, 5])
    }

    @Test("Columns without a name are named by their position")
    func unnamed() throws {
        #expect(try scratch.read("x.csv", ",a,\n0,1,2\n").names == ["column_1", "a", "column_3"])
    }

    @Test("In TSV, a quote that does not close its field is literal")
    func tabs() throws {
        let table = try scratch.read("x.tsv", "a\tb\n\"Go,\" she said\t1,5\n\"x\ty\"\t\"\"\n")
        #expect(table.texts("a") == ["\"Go,\" she said", "x\ty"])
        #expect(table.texts("b") == ["1,5", ""])
    }

    @Test("A header alone is a table without rows")
    func headerOnly() throws {
        let table = try scratch.read("x.csv", "a,b")
        #expect(table.names == ["a", "b"])
        #expect(table.rowCount == 0)
    }

    @Test(
        "Errors report the line, row and column",
        arguments: [
            (
                "a,b\n1,2\n\"x\ny\",3\n1,2,3\n", TableError.Code.ragged, 3,
                "line 5 (row 3): 3 fields where the header has 2; quote fields that hold the separator, "
                    + "or fill in what is missing"
            ),
            (
                "a,b\n1,2\n\n3\n4,5\n", .ragged, 2,
                "line 4 (row 2): 1 field where the header has 2; quote fields that hold the separator, "
                    + "or fill in what is missing"
            ),
            (
                "\"a\",\"b\"\n1,\"x\n2,3\n", .malformed, 1,
                "line 2 (row 1): the quote opened on line 2 is never closed; close it"
            ),
            (
                "\"a\",\"b\"\n1,\"x\n2,\"y\"\n", .malformed, 1,
                "line 2 (row 1): text follows the closing quote; double any quote inside a field"
            ),
            (
                "1,2\n3,4\n5,6,7\n", .ragged, 3,
                "line 3 (row 3): 3 fields where other rows have 2; quote fields that hold the separator, "
                    + "or fill in what is missing"
            ),
            ("\n\n", .empty, nil, "there is no header; the first row names the columns"),
        ] as [(String, TableError.Code, Int?, String)])
    func bad(text: String, code: TableError.Code, row: Int?, message: String) throws {
        let path = scratch.file("x.csv", text)
        #expect(throws: TableError(code, path, message, row: row)) { try TableReader.read(path) }
    }

    @Test("Lines are known for every row, also of quoted cells with line breaks")
    func lines() throws {
        let table = try scratch.read("x.csv", "Title\n\na,b\n1,\"x\ny\"\n\n2,z\n3,z\n")
        #expect((0..<3).map { table.lines.line(of: $0) } == [4, 7, 8])
    }

    @Test("Empty cells after the last column don't count")
    func emptyCellsAtTheEnd() throws {
        for text in ["a,b,\n1,2,\n3,4,\n", "a,b\n1,2,\n3,4,,\n", "a,b,,\n1,2\n3,4,\n"] {
            let table = try scratch.read("x.csv", text)
            #expect(table.names == ["a", "b"])
            #expect(table.texts("b") == ["2", "4"])
        }
    }

    @Test("Rows may be longer than the initial sample")
    func wideRows() throws {
        let names = (0..<300).map { "\($0)" + String(repeating: "x", count: 1000) }
        let row = names.joined(separator: ",") + "\n"
        let table = try scratch.read("x.csv", row + String(repeating: row.replacing("x", with: "y"), count: 4))
        #expect(table.names == names)
        #expect(table.rowCount == 4)
    }

    @Test("Cells missing at the end of a row are null")
    func shortRows() throws {
        let table = try scratch.read("x.csv", "kind,n,port\noak,5,Mole\nfir,6\nelm\nash,7,Quay\n")
        #expect(table.texts("n") == ["5", "6", nil, "7"])
        #expect(table.texts("port") == ["Mole", nil, nil, "Quay"])
        #expect(
            table.notes == [
                TableNote(
                    .missingCells,
                    "2 rows have fewer cells than the header, the first on line 3; the missing cells were read as empty"
                )
            ])
        #expect(try scratch.read("x.csv", "a,b,c\n1,2\n3,4\n").texts("c") == [nil, nil])
    }

    @Test("Many short rows of varying length are an error")
    func unevenRows() throws {
        let rows = (0..<40).map { $0 % 4 == 0 ? "1" : $0 % 4 == 1 ? "1,2" : "1,2,3" }
        #expect { try scratch.read("x.csv", "a,b,c\n" + rows.joined(separator: "\n")) } throws: { error in
            (error as? TableError)?.message.hasPrefix("line 2 (row 1): 1 field where the header has 3") == true
        }
        let even = (0..<40).map { $0 % 4 == 0 ? "1,2" : "1,2,3" }
        #expect(try scratch.read("x.csv", "a,b,c\n" + even.joined(separator: "\n")).rowCount == 40)
    }

    @Test(
        "Text below the table is left out",
        arguments: [
            "\nSource: the harbour office\nChecked twice\n", "\nSource: harbour office, quay 3\n",
            "Note: not final.,,\n",
            "Quelle: Hafenamt", "注：暂定\n", "* estimated,,\n", ",,\nSource: harbour office\nall of it was counted twice",
            "counted by the harbour office in May\n", "-----\nharbour office\n", "(2 rows)\n",
        ])
    func footnotes(text: String) throws {
        let table = try scratch.read("x.csv", "kind,n,port\noak,5,Mole\nfir,6,Quay\n" + text)
        #expect(table.texts("kind") == ["oak", "fir"])
        #expect(table.notes.map(\.code) == [.skippedLines])
        let batches = try TableBatches(scratch.path + "/x.csv")
        #expect(try batches.next()?.rowCount == 2)
    }

    @Test(
        "Short rows are not mistaken for footnotes",
        arguments: [
            "kind,n\noak,5\nfir,6\nelm,\n", "kind,n\n*oak,5\nfir,6\n*elm,\n",
            "text,n\nthe boat left the quay late,5\nit came back: empty,\n",
            "kind,n\nport: oak,5\nport: fir,\n", "kind,n\noak,\nfir,6\nsee: elm,\n",
        ])
    func sparseRows(text: String) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.rowCount == text.split(separator: "\n").count - 1)
        #expect(table.notes.isEmpty)
    }

    @Test("Rows after a footnote are an error")
    func rowsBelowText() throws {
        #expect { try scratch.read("x.csv", "a,b\n1,2\n\nSource\n3,4\n") } throws: {
            ($0 as? TableError)?.code == .ragged
        }
    }
}
