import DatasetReader
import TableIO
import Testing

@Suite("Localised values")
struct ValueTests {
    private let folder = Folder()

    @Test(
        "Numbers",
        arguments: [
            (["1,5", "0,25", "1.234,5"], [1.5, 0.25, 1234.5]),
            (["1,234.5", "7", "-0.5"], [1234.5, 7, -0.5]),
            (["€ 12.50", "€ 7", "€ -1"], [12.5, 7, -1]),
            (["Rs.500", "Rs. 7.50", "Rs.12"], [500, 7.5, 12]),
            (["45 %", "7 %", "100 %"], [45, 7, 100]),
            (["12 kg", "7.5 kg", "3 kg"], [12, 7.5, 3]),
            (["(1,200)", "1,000,000", "5"], [-1200, 1_000_000, 5]),
            (["１２．５", "7", "8"], [12.5, 7, 8]),
            (["1 234", "12 345", "7"], [1234, 12345, 7]),
            (["1'234.5", "2", "3"], [1234.5, 2, 3]),
            (["12,34,567", "1,00,000", "7"], [1_234_567, 100000, 7]),
            (["−5", "?", "7", "8"], [-5, nil, 7, 8]),
            (["1.5", "n/a", "-", "2.5", "3.5"], [1.5, nil, nil, 2.5, 3.5]),
        ] as [([String], [Double?])])
    func numbers(written: [String], read: [Double?]) throws {
        let data = try folder.load("kind\tn\n" + written.map { "a\t\($0)\n" }.joined(), name: "a.tsv")
        #expect(data.splits[0].table["n"]?.asNumbers()?.map { $0.isNaN ? nil : $0 } == read)
    }

    @Test(
        "Values that only resemble numbers are unchanged",
        arguments: [
            ["007", "012", "100"], ["12 kg", "7 lb", "3 g"], ["1.2.3", "1.2.4", "2.0.0"], ["1,23,4", "5", "6"],
            ["555-1234", "555-9876", "555-0000"], ["1.5", "2,5", "3.5"], ["12", "thirteen", "14"],
            ["2005-06", "2006-07", "2010-11"], ["12:30", "1:02:30", "59:59"],
        ])
    func otherTexts(written: [String]) throws {
        let data = try folder.load("kind\tn\n" + written.map { "a\t\($0)\n" }.joined(), name: "a.tsv")
        #expect(data.cells("n") == written)
    }

    @Test("Other columns disambiguate 1.234, with a note")
    func ambiguousNumbers() throws {
        let data = try folder.load("a;b;c\n1.234;0,5;x\n5.678;1,25;y\n9.012;2,5;z\n")
        #expect(data.cells("a") == ["1234", "5678", "9012"])
        #expect(data.hasNote("'a' has numbers such as 1.234"))
    }

    @Test(
        "Dates",
        arguments: [
            (["27.10.2025", "1.2.2024"], ["2025-10-27", "2024-02-01"]),
            (["10/27/2025", "1/2/2024"], ["2025-10-27", "2024-01-02"]),
            (["27 Oct 2025", "1 March 2024"], ["2025-10-27", "2024-03-01"]),
            (["Oct 27, 2025", "Mar 1, 2024"], ["2025-10-27", "2024-03-01"]),
            (["2025/10/27", "2024/3/1"], ["2025-10-27", "2024-03-01"]),
            (["27/10/2025 9:05 PM", "01/02/2024 12:00 AM"], ["2025-10-27 21:05", "2024-02-01 00:00"]),
            (["45000", "45000.5"], ["2023-03-15 00:00", "2023-03-15 12:00"]), (["45000", "-"], ["2023-03-15", nil]),
            (["Mon, 27 Oct 2025 10:00:00 GMT", "n/a"], ["2025-10-27 10:00", nil]),
            (
                ["Mon Apr 06 22:19:45 +0000 2019", "Tue Apr 07 01:00:00 +0200 2019"],
                ["2019-04-06 22:19:45", "2019-04-06 23:00:00"]
            ),
            (["04.08.63", "12.11.58"], ["1963-08-04", "1958-11-12"]),
            (["05.01.2024", "06.02.2024"], ["2024-01-05", "2024-02-06"]),
            (["2005-01", "2005-12"], ["2005-01-01", "2005-12-01"]),
            (["Jan-10", "Dez-09"], ["2010-01-01", "2009-12-01"]),
            (
                ["1. März 2019", "12 août 2020", "3 de enero de 2021", "7 mrt 2022"],
                ["2019-03-01", "2020-08-12", "2021-01-03", "2022-03-07"]
            ),
            (["5 maggio 2020", "6 de fevereiro de 2021"], ["2020-05-05", "2021-02-06"]),
            (["2020年1月3日", "2021年12月31日"], ["2020-01-03", "2021-12-31"]),
        ] as [([String], [String?])])
    func dates(written: [String], read: [String?]) throws {
        let data = try folder.load("kind\tday\n" + written.map { "a\t\($0)\n" }.joined(), name: "a.tsv")
        #expect(data.cells("day") == read)
    }

    @Test("Missing-value markers from numeric columns also apply to text columns")
    func missingMarkers() throws {
        let data = try folder.load("species,mass,sex\nGentoo,NA,NA\nGentoo,5000,male\nAdelie,3700,none\n")
        #expect(data.cells("sex") == [nil, "male", "none"])
        for word in ["\\N", ".", ":", "-"] {
            let data = try folder.load("n,strand\n1.5,\(word)\n2.5,x\n\(word),y\n")
            #expect(data.cells("n") == ["1.5", "2.5", nil])
            #expect(data.cells("strand") == [nil, "x", "y"])
        }
        #expect(try folder.load("n,strand\n1.5,-\n-,+\n3.5,-\n").cells("strand") == ["-", "+", "-"])
        #expect(try folder.load("a,b\n\"\",x\ny,z\n").cells("a") == [nil, "y"])
    }

    @Test("A frequent word among numbers is a missing value")
    func frequentWord() throws {
        let rows = (1...40).map { "x\($0 % 3),\($0 % 5 == 0 ? "not tested" : "\($0).5")\n" }.joined()
        let data = try folder.load("a,n\n" + rows)
        #expect(data.cells("n")[..<5] == ["1.5", "2.5", "3.5", "4.5", nil])
        #expect(data.hasNote("'n' has 'not tested' among numbers"))
        // Few numbers and a word are classes.
        let classes = try folder.load("a,n\n" + (1...40).map { "x,\($0 % 4 == 0 ? "crew" : "\($0 % 4)")\n" }.joined())
        #expect(classes.cells("n")[3] == "crew")
    }

    @Test("Number formats are unified, but codes with leading zeros are kept")
    func spellings() throws {
        let data = try folder.load("n,m,zip\n3,3.25,01067\n3.0,3.250,04109\n75.86,7,10115\n7.586E+01,NA,99084\n")
        #expect(data.cells("n") == ["3.0", "3.0", "75.86", "75.86"])
        #expect(data.cells("m") == ["3.25", "3.25", "7.0", nil])
        #expect(data.cells("zip")[0] == "01067")
        #expect(data.splits[0].table["zip"]?.asNumbers() == nil)
        // Each value has one spelling here.
        #expect(try folder.load("a,n\nx,3.50\ny,4.00\n").cells("n") == ["3.50", "4.00"])
        #expect(try folder.load("a,n\nx,3.0\ny,4.25\n").cells("n") == ["3.0", "4.25"])
    }

    @Test("Commas are decimal separators in semicolon-separated files")
    func semicolons() throws {
        let data = try folder.load("weight;price;people\n1,250;3,5;39.223\n2,125;4,5;1.200\n18,375;7;7.001\n")
        #expect(data.cells("weight") == ["1.250", "2.125", "18.375"])
        #expect(data.cells("people") == ["39223", "1200", "7001"])
        #expect(data.notes.count { $0.contains("thousands") } == 1)
        #expect(!data.hasNote("'weight'"))
        #expect(try folder.load("a;b\n1,250;x\n2,125;y\n").cells("a") == ["1.250", "2.125"])
        #expect(try folder.load("a;b\n7.4;0.999\n7.8;1.001\n").cells("b") == ["0.999", "1.001"])
    }

    @Test("Columns with the same note share a line")
    func sharedNotes() throws {
        let data = try folder.load("a\tb\tc\n1,234\t5,678\t9,012\n2,345\t6,789\t1,234\n", name: "a.tsv")
        #expect(data.hasNote("'a', 'b' and 'c' have numbers such as 1,234"))
    }

    @Test("A few words among numbers are reported")
    func exceptions() throws {
        let rows = (1...40).map { "\($0).5,\($0 == 30 ? "ca. 7" : "\($0 * 3)")\n" }.joined()
        let data = try folder.load("a,n\n" + rows)
        #expect(data.hasNote("'n' holds numbers except for 'ca. 7'"))
        #expect(data.cells("n")[0] == "3")
    }

    @Test("An ambiguous day and month order is reported")
    func ambiguousDates() throws {
        #expect(try folder.load("a,day\nx,01/02/2024\ny,03/04/2024\n").hasNote("can't be told apart"))
        #expect(try !folder.load("a,day\nx,01/02/2024\ny,13/04/2024\n").hasNote("can't be told apart"))
    }

    @Test("Label spellings are merged into the most frequent one")
    func labels() throws {
        let text = "text,label\na,Good\nb,good\nc,good\nd, good \ne,1\nf,1.0\ng,01\nh,True\ni,true\n"
        let data = try folder.load(text)
        #expect(data.cells("label") == ["good", "good", "good", "good", "1", "1", "01", "true", "true"])
        #expect(data.hasNote("--exact-labels"))
        let exact = try folder.load(text, options: ReadingOptions(exactLabels: true))
        #expect(exact.cells("label")[0] == "Good")
    }
}
