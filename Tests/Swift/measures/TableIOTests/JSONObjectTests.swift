import Testing

@testable import TableIO

/// Files that consist of a single JSON object.
@Suite("JSON objects")
struct JSONObjectTests {
    private let scratch = Scratch()

    @Test(
        "Lists under the names of splits are one table",
        arguments: [
            #"{"train": [{"text": "good", "label": 1}, {"text": "bad", "label": 0}], "test": [{"text": "fine"}]}"#,
            #"{"version": 1, "train": [{"text": "good"}, {"text": "bad"}], "dev": [], "test": [{"text": "fine"}]}"#,
        ])
    func splits(text: String) throws {
        let path = scratch.file("x.json", text)
        let table = try TableReader.read(path)
        #expect(table.texts("split") == ["train", "train", "test"])
        #expect(table.texts("text") == ["good", "bad", "fine"])
        #expect(table.notes.count == 1)
        let batches = try TableBatches(path)
        #expect(try batches.next()?.texts("split") == ["train", "train"])
        #expect(try batches.next()?.texts("text") == ["fine"])
        #expect(try batches.next() == nil)
    }

    @Test("Splits may hold arrays and texts")
    func splitsOfArrays() throws {
        let pairs = try scratch.read(
            "x.json", #"{"val": [["hi", "greet"]], "train": [["bye", "leave"]], "oos_train": [["hm", "oos"]]}"#)
        #expect(pairs.names == ["split", "column_1", "column_2"])
        #expect(pairs.texts("split") == ["val", "train", "oos_train"])
        #expect(pairs.texts("column_2") == ["greet", "leave", "oos"])
        let texts = try scratch.read("x.json", #"{"train": ["a", "b"], "test": ["c", "d"]}"#)
        #expect(texts.texts("column_1") == ["a", "b", "c", "d"])
        let losses = try scratch.read("x.json", #"{"train": [0.5, 0.4], "test": [0.6, 0.5]}"#)
        #expect(losses.names == ["train", "test"])
    }

    @Test("Lists of records with the same keys are one table, and so are lists of texts")
    func groups() throws {
        for text in [
            #"{"positive": [{"column_1": "good"}, {"column_1": "fine"}], "negative": [{"column_1": "bad"}]}"#,
            #"{"positive": ["good", "fine"], "negative": ["bad"]}"#,
        ] {
            let table = try scratch.read("x.json", text)
            #expect(table.texts("key") == ["positive", "positive", "negative"])
            #expect(table.texts("column_1") == ["good", "fine", "bad"])
        }
    }

    @Test(
        "Several tables are refused by name",
        arguments: [
            (
                #"{"info": {}, "images": [{"id": 1, "file": "a"}], "boxes": [{"id": 1, "image": 1}]}"#,
                "images (1 record), boxes (1)"
            ),
            (#"{"nodes": [{"id": 1}, {"id": 2}], "links": [{"from": 1, "to": 2}]}"#, "nodes (2 records), links (1)"),
            (#"{"nlu": {"examples": [{"text": "a"}], "regex": [{"name": "b"}]}}"#, "examples (1 record), regex (1)"),
        ])
    func severalTables(text: String, lists: String) throws {
        let error = #expect(throws: TableError.self) { try scratch.read("x.json", text) }
        #expect(
            error?.message
                == "the file holds 2 lists of records: \(lists); save the one you mean as a file of its own")
    }

    @Test(
        "The only list of records is the table",
        arguments: [
            #"{"labels": ["a", "b"], "info": {"year": 1}, "data": [{"text": "x"}, {"text": "y"}, {"text": "z"}]}"#,
            #"{"nlu": {"examples": [{"text": "x"}, {"text": "y"}, {"text": "z"}], "synonyms": []}}"#,
            #"{"features": [{"name": "text"}], "rows": [{"row_idx": 0, "row": {"text": "x"}}, {"row_idx": 1, "row": {"text": "y"}}, {"row_idx": 2, "row": {"text": "z"}}], "num_rows_total": 9}"#,
        ])
    func records(text: String) throws {
        let table = try scratch.read("x.json", text)
        #expect(table.names == ["text"])
        #expect(table.texts("text") == ["x", "y", "z"])
        #expect(table.notes.count == 1)
    }

    @Test("Columns may hold objects")
    func columns() throws {
        let table = try scratch.read("x.json", #"{"id": ["a", "b"], "meta": [{"lang": "en"}, {"lang": "de"}]}"#)
        #expect(table.names == ["id", "meta"])
        #expect(table.rowCount == 2)
    }

    @Test(
        "Keys that are data are a column",
        arguments: [
            (#"{"a.jpg": "cat", "b.jpg": "dog", "c.jpg": null}"#, ["cat", "dog", nil]),
            (#"{"img_1": ["cat", "dog"], "img_2": [], "img_3": ["dog"]}"#, [#"["cat","dog"]"#, "[]", #"["dog"]"#]),
        ] as [(String, [String?])])
    func pairs(text: String, values: [String?]) throws {
        let table = try scratch.read("x.json", text)
        #expect(table.names == ["key", "value"])
        #expect(table.texts("value") == values)
        #expect(table.notes.count == 1)
    }

    @Test("Rows under the names of files may lack a field")
    func namedRows() throws {
        let table = try scratch.read(
            "x.json",
            #"{"a.mp4": {"label": "REAL"}, "b.mp4": {"from": "a", "label": "FAKE"}, "c.mp4": {"label": "REAL"}}"#)
        #expect(table.texts("key") == ["a.mp4", "b.mp4", "c.mp4"])
        #expect(table.texts("label") == ["REAL", "FAKE", "REAL"])
        #expect(table.texts("from") == [nil, "a", nil])
    }

    @Test("Many key-value pairs are rows, and a few are fields")
    func words() throws {
        let words = "apple pear plum fig kiwi leek kale bean pea beet corn rice oat".split(separator: " ")
        func text(_ words: some Sequence<Substring>) -> String {
            "{" + words.map { "\"\($0)\": 1" }.joined(separator: ", ") + "}"
        }
        #expect(try scratch.read("x.json", text(words)).rowCount == 13)
        #expect(try scratch.read("x.json", text(words.prefix(5))).rowCount == 1)
        #expect(try scratch.read("x.json", #"{"name": "x", "age": 3}"#).names == ["name", "age"])
    }
}
