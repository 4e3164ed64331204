import Testing

@testable import TableIO

@Suite("Headers, titles and notes around a table")
struct TableLayoutTests {
    private let scratch = Scratch()

    @Test(
        "The first row names the columns",
        arguments: [
            "text,label\nthe boat is late,good\nno one came,bad\nfine day,good\n",
            "country,2001,2002\nPeru,12,14\nChad,22,21\n",
            ",0,1\n0,0.5,0.1\n1,0.7,0.3\n",
            "0,1,2\n5.1,3.5,1.4\n4.9,3.0,1.4\n",
            "#,name,size\n1,oak,45\n2,fir,60\n",
            "When did you come?,n\n2024-01-02,1\n2024-02-03,2\n",
            "a,b\n",
            "name\nAda\nBob\n",
            "port,31.12.2021,31.12.2022\nMole,13176,13369\nQuay,3677,3755\n",
            "port,1.6.21,1.7.21\nMole,13,14\nQuay,3,5\n",
            "内容\n今天的天气非常好啊\n我们一起去海边吧\n",
            "What do you think of it?\nI like it very much\nIt is not for me\n",
        ])
    func header(text: String) throws {
        let table = try scratch.read("x.csv", text)
        let firstLine = text.prefix { $0 != "\n" }
        let names = firstLine.split(separator: ",", omittingEmptySubsequences: false).map { String($0) }
        #expect(table.names.dropFirst() == names.dropFirst())
        #expect(table.rowCount == text.split(separator: "\n").count - 1)
        #expect(table.notes.isEmpty)
    }

    @Test(
        "The first row is data like the others",
        arguments: [
            "5.1,3.5,oak\n4.9,3.0,oak\n4.7,3.2,fir\n",
            "5.1,3.5,oak\n",
            "5\n7\n9\n",
            "?,1,2\n3,4,5\n6,7,8\n",
            "p,x,s,n\ne,x,s,y\ne,b,s,w\n",
            "good,It was late.\nbad,Nobody came.\ngood,Fine.\n",
            "I like it.\nI hate that, really.\nIt was fine.\n",
            "HB_0058|01.06.2015|whole year\nHB_0273|01.06.2013|never\nHB_0274|02.06.2013|in spring\n",
            "39, north, 77516\n50, south, 83311\n",
            "the boat left the quay late\nno one saw it come back again\nfog lay over all of the town\n",
            "今天的天气非常好啊\n我们一起去海边吧\n他昨天没有来学校\n",
            "12-7-0001 THE BOAT\n12-7-0002 LEFT\n12-7-0003 THE QUAY BY NIGHT\n",
        ])
    func noHeader(text: String) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.names == (1...table.columns.count).map { "column_\($0)" })
        #expect(table.rowCount == text.split(separator: "\n").count)
        #expect(table.notes.last?.code == .noHeader)
        #expect(table.notes.last?.message.contains("--header") == true)
    }

    @Test("Options decide on the header")
    func options() throws {
        let path = scratch.file("x.csv", "a,b\nc,d\n")
        #expect(try TableReader.read(path, options: TableOptions(hasHeader: false)).texts("column_1") == ["a", "c"])
        let numbers = scratch.file("y.csv", "1,2\n3,4\n")
        #expect(try TableReader.read(numbers, options: TableOptions(hasHeader: true)).texts("2") == ["4"])
    }

    @Test(
        "Titles, comments, units and totals are skipped",
        arguments: [
            "Harbour report\n\nkind,n,size\noak,5,1.5\nfir,6,2.5\n",
            "Harbour report,,\n,,\nkind,n,size\noak,5,1.5\nfir,6,2.5\n",
            "# made by hand, \"twice\n# in May\nkind,n,size\noak,5,1.5\nfir,6,2.5\n",
            "kind,n,size\n,,(m)\noak,5,1.5\nfir,6,2.5\n",
            "kind,n,size\n,,-\noak,5,1.5\nfir,6,2.5\n",
            "kind,n,size\n,#,$\noak,5,1.5\nfir,6,2.5\n",
            "kind,n,size\noak,5,1.5\nfir,6,2.5\nTotal,11,4.0\n",
        ])
    func skippedLines(text: String) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.names == ["kind", "n", "size"])
        #expect(table.texts("size") == ["1.5", "2.5"])
        #expect(table.notes.map(\.code) == [.skippedLines])
    }

    @Test(
        "A header of several rows gives each column one name",
        arguments: [
            (
                ",price,price,volume\n,open,close,sum\nday,,,\n2020-01-01,1,2,3\n2020-01-02,2,3,4\n",
                ["day", "open", "close", "sum"]
            ),
            (
                ",2020,,2021,\nland,men,women,men,women\nPeru,1,2,3,4\nChad,2,3,4,5\n",
                ["land", "2020_men", "2020_women", "2021_men", "2021_women"]
            ),
            (
                "Price,Close,Volume\nTicker,OAK,OAK\nDate,,\n2020-01-01,1.5,20\n2020-01-02,1.6,30\n",
                ["Date", "Close", "Volume"]
            ),
            (
                "Price,Close,Close\nTicker,OAK,FIR\nDate,,\n2020-01-01,1.5,20\n2020-01-02,1.6,30\n",
                ["Date", "Close_OAK", "Close_FIR"]
            ),
            (
                ",,size,size\n,,mean,max\nkind,port,,\noak,Mole,1,2\nfir,Quay,3,4\n",
                ["kind", "port", "mean", "max"]
            ),
        ])
    func headerRows(text: String, names: [String]) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.names == names)
        #expect(table.rowCount == 2)
        #expect(table.notes.map(\.code) == [.headerRows])
    }

    @Test(
        "Orange's type and role rows are skipped",
        arguments: [
            "d\tc\td\n\t\tclass", "discrete\tcontinuous\tstring\nclass\t\tmeta", "oak fir\tc\td\n\ti\tclass",
            "\tc\td\n\t\t",
        ])
    func orange(rows: String) throws {
        let table = try scratch.read("x.tab", "kind\tsize\tport\n\(rows)\noak\t3\tMole\nfir\t5\tQuay\n")
        #expect(table.names == ["kind", "size", "port"])
        #expect(table.texts("size") == ["3", "5"])
        #expect(table.notes.map(\.code) == [.skippedLines])
    }

    @Test(
        "A scikit-learn preamble is not a header",
        arguments: [
            "2,2,oak,fir\n1.5,3,0\n2.5,4,1\n", "2,2,oak\n1.5,3,0\n2.5,4,0\n", "2,2,oak,fir,elm\n1.5,3,0\n2.5,4,1\n",
        ])
    func counts(text: String) throws {
        let table = try scratch.read("x.csv", text)
        #expect(table.names == ["column_1", "column_2", "column_3"])
        #expect(table.texts("column_1") == ["1.5", "2.5"])
        #expect(table.notes.map(\.code) == [.noHeader])
    }

    @Test("A comment after a pipe is not a header")
    func pipeComment() throws {
        let table = try scratch.read("x.csv", "|first part\n25, oak, 7\n38, fir, 9\n28, fir, 8\n")
        #expect(table.texts("column_3") == ["7", "9", "8"])
    }

    @Test("Names are trimmed and made unique")
    func names() throws {
        #expect(try scratch.read("x.csv", " a ,b\t,c\n1,2,3\n").names == ["a", "b", "c"])
        let table = try scratch.read("x.csv", "a,b,a,a_2\n1,2,3,4\n")
        #expect(table.names == ["a", "b", "a_3", "a_2"])
        #expect(table.notes.map(\.code) == [.repeatedName])
    }

    @Test("Rows that are all longer than the header start with their names")
    func rowNames() throws {
        let table = try scratch.read("x.csv", "\"x\",\"y\"\n\"1\",5,\"a\"\n\"2\",6,\"b\"\n")
        #expect(table.names == ["column_1", "x", "y"])
        #expect(table.texts("x") == ["5", "6"])
        #expect(table.notes.count == 1)
        #expect { try scratch.read("x.csv", "id,name\n1,Smith, Ann\n2,Jones, Bob\n") } throws: {
            ($0 as? TableError)?.code == .ragged
        }
    }
}
