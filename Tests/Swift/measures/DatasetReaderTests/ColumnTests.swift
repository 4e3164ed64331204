import DatasetReader
import TableIO
import Testing

@Suite("Column roles")
struct ColumnTests {
    private let folder = Folder()

    private func rows(_ count: Int, from first: Int = 0, _ row: (Int) -> String) -> String {
        (first..<first + count).map { row($0) + "\n" }.joined()
    }

    @Test("Column names are matched across files")
    func letterCase() throws {
        let data = try folder.load(train: "text,label\na b,x\n", test: "Text, LABEL \na b,x\n")
        #expect(data.cells("text", split: 1) == ["a b"])
        #expect(data.cells("label", split: 1) == ["x"])
        let given = ColumnRoles(text: ColumnRoles.Role("TEXT"))
        #expect(try folder.load(train: "text\na\n", test: "text\na\n", roles: given).roles.text?.column == "text")
    }

    @Test("Splits without a common column are an error, and a mistyped one gets a suggestion")
    func unknownColumns() {
        let nothing = #expect(throws: DatasetError.self) { try folder.load(train: "a,b\n1,2\n", test: "c,d\n1,2\n") }
        #expect(nothing?.code == "no_shared_column")
        let typo = #expect(throws: DatasetError.self) {
            try folder.load("text,label\na,b\n", roles: ColumnRoles(label: ColumnRoles.Role("lable")))
        }
        #expect(typo?.message.contains("did you mean 'label'?") == true)
    }

    @Test("Indexes and codes are IDs, but unique measurements are not")
    func identifiers() throws {
        func table(_ count: Int, from first: Int) -> String {
            ",weight,code,kind\n"
                + rows(count, from: first) { "\($0),\($0 * 7919 % 100_003),K-\(10_000 + $0 * 31),\($0 % 3)" }
        }
        let roles = try folder.load(train: table(60, from: 0), test: table(30, from: 60)).roles
        #expect([roles.id].compactMap { $0?.column } + roles.otherIDs.map(\.column) == ["column_1", "code"])
        let none = ColumnRoles(id: ColumnRoles.Role("none"))
        #expect(try folder.load(train: table(60, from: 0), test: table(30, from: 60), roles: none).roles.id == nil)
    }

    @Test("The index of a shuffled sample is an ID")
    func shuffledIndex() throws {
        let table = ",width,kind\n" + rows(12) { "\($0 * 37 % 101),\($0 % 5),\($0 % 3)" }
        #expect(try folder.load(table).roles.id?.column == "column_1")
        let named = "width,kind\n" + rows(30) { "\($0 * 37 % 1009),\($0 % 3)" }
        #expect(try folder.load(named).roles.id == nil)
    }

    @Test("Unique years, months and times are not IDs")
    func moments() throws {
        let columns = [
            ("year", (0..<28).map { "\(1990 + $0)" }), ("jahr", (0..<28).map { "\($0 + 1)" }),
            ("x", (0..<28).map { "\(1949 + $0 / 12)-0\($0 % 9 + 1)" }),
            ("x", (0..<28).map { "0\($0 / 6):\($0 % 6)0:00" }), ("x", (0..<28).map { "\(20_230_101 + $0)" }),
            ("x", (0..<28).map { "\(1_700_000_000 + $0 * 60)" }),
        ]
        for (name, cells) in columns {
            #expect(try folder.load("\(name),sales\n" + rows(28) { "\(cells[$0]),\($0 % 7)" }).roles.id == nil)
        }
    }

    @Test(
        "The most likely prediction target is chosen as the label",
        arguments: [
            ("category,text,sentiment", "sentiment"), ("name,class,survived", "survived"), ("class,x,target", "target"),
            ("species,island,outcome", "outcome"), ("income,job,default", "default"),
        ])
    func severalLabels(header: String, label: String) throws {
        let data = try folder.load(header + "\n" + rows(30) { "\($0 % 3),a\($0 % 4),\($0 % 2)" })
        #expect(data.roles.label?.column == label)
    }

    @Test("A column found only in training is the label, unless another has a label name")
    func labelOfTraining() throws {
        let prices = rows(60) { "\($0 % 9),\($0 * 977 % 5003)" }
        #expect(try folder.load(train: "area,price\n" + prices, test: "area\n1\n2\n").roles.label?.column == "price")
        let sources = rows(20) { "text \($0),\($0 % 2),s\($0 % 3)" }
        let data = try folder.load(train: "text,label,source\n" + sources, test: "text,label\na,1\n")
        #expect(data.roles.label?.column == "label")
    }

    @Test(
        "y is what is predicted from x, unless it is a coordinate",
        arguments: [("x,y", "y"), ("x,y,z", nil), ("x,y,class", "class")])
    func coordinates(header: String, label: String?) throws {
        let table = header + "\n" + rows(40) { "\($0 * 7 % 40).5,\($0 * 11 % 40).5,\($0 % 3)" }
        let cells = header == "x,y" ? table.replacing(/,\d\n/, with: "\n") : table
        #expect(try folder.load(cells).roles.label?.column == label)
    }

    @Test("Text is detected in scripts without spaces, and names are not text")
    func textsByTheirWords() throws {
        let reviews = rows(10) { "这家店的服务非常好，价格也便宜，下次还会再来第\($0)次,\($0 % 2)" }
        #expect(try folder.load("评价,好\n" + reviews).roles.text?.column == "评价")
        let places = rows(10) { "Port Number \($0) International Airport of the North,\($0 % 2)" }
        #expect(try folder.load("place,open\n" + places).roles.text == nil)
        let words = rows(10) { ($0 == 0 ? "Sentence: 1" : "") + ",word\($0),B-\($0 % 2)" }
        #expect(try folder.load("Sentence #,Word,Mark\n" + words).roles.text == nil)
    }

    @Test("A split to be predicted may lack the label")
    func missingLabel() throws {
        let train = "name,Survived\n" + rows(20) { "n\($0 % 7),\($0 % 2)" }
        let data = try folder.load(train: train, test: "name\nn1\nn2\n")
        #expect(data.roles.label?.column == "Survived")
        #expect(data.hasNote("test has no 'Survived'"))
    }

    @Test("If no label is found, a note suggests one")
    func likelyLabel() throws {
        let data = try folder.load("height,shape\n" + rows(30) { "\($0 * 3 % 11).5,\(["round", "flat"][$0 % 2])" })
        #expect(data.roles.label == nil)
        #expect(data.hasNote("--label shape"))
    }

    @Test(
        "Split columns are detected under any name",
        arguments: [
            ("Usage", ["Training", "PublicTest"], ["Training", "PublicTest"]),
            ("is_train", ["True", "False"], ["train", "test"]),
            ("is_test", ["0", "1"], ["train", "test"]),
            ("Split ", ["Train", "TEST"], ["Train", "TEST"]),
            ("part_of", ["train", "test"], ["train", "test"]),
        ])
    func splits(column: String, values: [String], names: [String]) throws {
        let data = try folder.load("text,\(column)\n" + rows(10) { "text \($0),\(values[$0 % 2])" })
        #expect(data.splits.map(\.name) == names)
    }

    @Test("Train and train are one split")
    func splitSpellings() throws {
        let data = try folder.load("text,split\na,train\nb,Train\nc,train\nd,Test\ne,test\nf,test \ng,test\n")
        #expect(data.splits.map(\.name) == ["train", "test"])
        #expect(data.splits.map(\.rowCount) == [3, 4])
    }

    @Test("A chat column yields prompts and responses")
    func chats() throws {
        func chat(_ question: String, _ answer: String) -> String {
            #"{"messages": [{"role": "system", "content": "Be kind."}, {"role": "user", "content": "\#(question)"}, "#
                + #"{"role": "assistant", "content": [{"type": "text", "text": "\#(answer)"}]}]}"#
        }
        let lines = chat("How far?", "A mile.") + "\n" + chat("How \\\"old\\\"?", "Nine.") + "\n"
        let data = try folder.load(lines, name: "a.jsonl")
        #expect(data.cells(data.roles.text?.column ?? "") == ["How far?", "How \"old\"?"])
        #expect(data.cells(data.roles.answer?.column ?? "") == ["A mile.", "Nine."])
        #expect(data.splits[0].table.columns.map(\.name) == ["messages"])
    }

    @Test("An instruction and its input form one prompt")
    func instructions() throws {
        let data = try folder.load(
            """
            {"instruction": "Sum up.", "input": "Rain all day.", "output": "It rained."}
            {"instruction": "Say hello.", "input": "", "output": "Hello."}
            """, name: "a.jsonl")
        #expect(data.cells(data.roles.text?.column ?? "") == ["Sum up.\nRain all day.", "Say hello."])
        #expect(data.roles.answer?.column == "output")
    }
}
