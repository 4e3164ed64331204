import Testing

@testable import TableIO

@Suite("Separators and quotes of delimited text")
struct DelimitedDialectTests {
    private let scratch = Scratch()

    @Test(
        "The separator is found from the rows, whatever the file is called",
        arguments: [
            ("x.csv", "a;\"b, c\"\n1,5;\"x;y\"\n", ["a", "b, c"], ["1,5", "x;y"]),
            ("x.csv", "\r\na;b\r\n1,5;2,5\r\n", ["a", "b"], ["1,5", "2,5"]),
            ("x.csv", "a;b,c\n1;2,3\n", ["a;b", "c"], ["1;2", "3"]),
            ("x.csv", "a\tb\n1\tx, y\n", ["a", "b"], ["1", "x, y"]),
            ("x.csv", "a|b\n1|x, y\n2|z, w\n", ["a", "b"], ["1", "x, y"]),
            ("x.tsv", "a,b\n1,x\n", ["a", "b"], ["1", "x"]),
            ("x.tsv", "a;b\n1;2\n", ["a", "b"], ["1", "2"]),
            (
                "x.csv", "id,title,kinds\n1,Oak,tree|wood\n2,Fir,tree|green\n", ["id", "title", "kinds"],
                ["1", "Oak", "tree|wood"]
            ),
            ("x.csv", "\"a\" \"b\" \"c\"\n1 2 3\n4 5 6\n", ["a", "b", "c"], ["1", "2", "3"]),
        ])
    func separators(name: String, text: String, names: [String], row: [String]) throws {
        let table = try scratch.read(name, text)
        #expect(table.names == names)
        #expect(names.map { table.texts($0)[0] } == row)
    }

    @Test("A single text column is not split at its commas")
    func prose() throws {
        let lines = ["Hello, world", "It was late, and cold, and wet", "Yes", "No, thanks"]
        let table = try scratch.read("x.csv", "text\n" + lines.joined(separator: "\n"))
        #expect(table.texts("text") == lines)
        #expect(try scratch.read("x.csv", "a\n1;2\n").texts("a") == ["1;2"])
    }

    @Test(
        "Spaces separate aligned columns, numbers and codes",
        arguments: [
            ("    kind  size\n0    oak    33\n1  maple     4\n", ["column_1", "kind", "size"], ["1", "maple", "4"]),
            ("port      size\nOld Quay    33\nMole         4\n", ["port", "size"], ["Mole", "4"]),
            ("  id  port\n   1  Mole\n  12  Quay\n", ["id", "port"], ["12", "Quay"]),
            (
                "port    size   deep\nOld Quay   1,5   2,5\nMole   4,5   3,5\n", ["port", "size", "deep"],
                ["Mole", "4,5", "3,5"]
            ),
            (
                "A1 6 B34 1169\nA2 48 B32 5951\n", ["column_1", "column_2", "column_3", "column_4"],
                ["A2", "48", "B32", "5951"]
            ),
            (
                "   n kind size port day\n0  1 oak 33 Mole Mon\n1  2 fir  4 Quay Tue\n",
                ["column_1", "n", "kind", "size", "port", "day"], ["1", "2", "fir", "4", "Quay", "Tue"]
            ),
            ("oak 5\nfir 7\n", ["column_1", "column_2"], ["fir", "7"]),
        ])
    func blanks(text: String, names: [String], last: [String]) throws {
        let table = try scratch.read("x.txt", text)
        #expect(table.names == names)
        #expect(names.map { table.texts($0).last } == last)
        #expect(table.notes.first?.code == .separator)
    }

    @Test(
        "Spaces between words are not separators",
        arguments: [
            "It took 3 days\nIt weighs 4 pounds\nIt needs 5 men\n", "12-7-0001 THE BOAT\n12-7-0002 LEFT US\n",
            "Hello there.  Who is it?\nIt is me.  Come in.\nSo late.  Sit down.\n",
            "the boat left\nthe fog came\nno one saw\n",
        ])
    func words(text: String) throws {
        #expect(try scratch.read("x.txt", text).columns.count == 1)
    }

    @Test(
        "Rarer separators are found",
        arguments: [
            ("1::Fir: a tree, green::a|b\n2::Oak::c\n", ["2", "Oak", "c"]),
            (
                "the old boat is late ||| das alte Boot ist spät\nno one saw it come ||| niemand sah es kommen\n",
                ["no one saw it come", "niemand sah es kommen"]
            ),
            ("1~Fir, green~5\n2~Oak~6\n", ["2", "Oak", "6"]), ("1^Fir^5\n2^Oak^6\n", ["2", "Oak", "6"]),
        ])
    func rareSeparators(text: String, last: [String]) throws {
        let table = try scratch.read("x.txt", text)
        #expect(table.columns.map { table.texts($0.name).last } == last)
        #expect(table.rowCount == 2)
    }

    @Test("Markdown's outer pipes and header rule are skipped")
    func markdown() throws {
        let table = try scratch.read("x.txt", "| kind | size |\n|:---|---:|\n| oak | 3 |\n| fir | 5 |\n")
        #expect(table.names == ["kind", "size"])
        #expect(table.texts("size") == [" 3 ", " 5 "])
    }

    @Test(
        "A separator of several bytes is found across chunks",
        arguments: ["a::b:c::d\n1::2::::3:", "  a b   c  \n d      e \n   f  g"])
    func wideSeparators(text: String) throws {
        let sample = Array((text.contains("::") ? "1::2\n3::4\n" : "a   1\nb   2\n").utf8)
        let separator = try #require(
            sample.withUnsafeBufferPointer { MultibyteSeparator(DelimitedSample(bytes: $0, isComplete: true)) })
        var first = separator
        let whole = first.rewrite(text.utf8) + first.finish()
        #expect(whole.count == text.utf8.count)
        #expect(whole.contains(MultibyteSeparator.dialect.separator))
        for length in 1..<whole.count {
            var other = separator
            var parts: [UInt8] = []
            var rest = text.utf8[...]
            while !rest.isEmpty {
                parts += other.rewrite(rest.prefix(length))
                rest = rest.dropFirst(length)
            }
            #expect(parts + other.finish() == whole)
        }
    }

    @Test("Excel's first line names the separator")
    func separatorLine() throws {
        let table = try scratch.read("x.csv", "sep=;\r\ntext;n\r\nx, y;1\r\n")
        #expect(table.texts("text") == ["x, y"])
        #expect(table.lines.line(of: 0) == 3)
    }

    @Test("An unexpected separator is reported, and an explicit one is used")
    func options() throws {
        let path = scratch.file("x.csv", "a|b\n1|2\n")
        #expect(try TableReader.read(path).notes.map(\.code) == [.separator])
        let table = try TableReader.read(path, options: TableOptions(separator: .comma))
        #expect(table.texts("a|b") == ["1|2"])
        #expect(table.notes.isEmpty)
    }

    @Test("Padding after separators is removed")
    func padding() throws {
        let table = try scratch.read("x.csv", "text, n, kind\nfoo, 1, a\n\"x, y\", 2, \"b, c\"\n")
        #expect(table.names == ["text", "n", "kind"])
        #expect(table.texts("text") == ["foo", "x, y"])
        #expect(table.texts("kind") == ["a", "b, c"])
        #expect(try scratch.read("x.csv", "a,b\n1, x\n").texts("b") == [" x"])
    }

    @Test(
        "Quotes are read as the file uses them",
        arguments: [
            // In a TSV they are characters,
            ("x.tsv", "id\ttext\n1\t\"I waited.\n2\tIt was 5\"\n3\tx\n", ["\"I waited.", "It was 5\"", "x"]),
            // unless they hold tabs or line breaks, or stand around all cells.
            ("x.tsv", "id\ttext\n1\t\"x\ty\"\n2\t\"a\nb\"\n", ["x\ty", "a\nb"]),
            ("x.tsv", "\"id\"\t\"text\"\n\"1\"\t\"x \"\"y\"\"\"\n", ["x \"y\""]),
            ("x.csv", "id|text\n1|\"a|b\"\n2|c\n", ["a|b", "c"]),
            // MySQL escapes them.
            ("x.csv", "id,text\n1,\"say \\\"hi\\\", ok\"\n2,\"a\\\\b\\c\"\n", ["say \"hi\", ok", "a\\b\\c"]),
            // Nothing closes these, in a file that doesn't quote.
            ("x.csv", "id,text\n1,\"tis late\n2,fine\n3,\"nother\n", ["\"tis late", "fine", "\"nother"]),
            ("x.csv", "id,text\n1,\"Go\" she said\n", ["\"Go\" she said"]),
            // Weka writes apostrophes.
            ("x.csv", "id,text\n1,'a, b'\n2,'c'\n", ["a, b", "c"]),
            ("x.csv", "id,text\n1,'tis\n2,c\n", ["'tis", "c"]),
        ])
    func quotes(name: String, text: String, cells: [String]) throws {
        #expect(try scratch.read(name, text).texts("text") == cells)
    }

    @Test("A late first quote is found at any chunk boundary", arguments: [1, 2, 3, 7])
    func lateQuote(chunkLength: Int) throws {
        let plain = Array(
            ("id\ttext\n" + String(repeating: "1\t\(String(repeating: "word ", count: 200))\n", count: 1100)).utf8)
        let late = Array("2\tit is 5\" long\r\n3\t\"a\nb\"\r\n4\t\"c\"\r\n".utf8)
        var parser = DelimitedParser(path: "x.tsv", options: TableOptions(format: .tsv))
        let chunks = stride(from: 0, to: late.count, by: chunkLength).map { Array(late[$0...].prefix(chunkLength)) }
        for chunk in [plain] + chunks {
            try chunk.withUnsafeBufferPointer { (chunk) throws(TableError) in try parser.consume(chunk) }
        }
        #expect(try parser.finish().texts("text").dropFirst(1100) == ["it is 5\" long", "a\nb", "c"])
    }
}
