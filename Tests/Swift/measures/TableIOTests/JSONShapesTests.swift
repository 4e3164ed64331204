import Testing

@testable import TableIO

/// One table, saved in every way that programs save tables as JSON.
@Suite("JSON shapes")
struct JSONShapesTests {
    private let scratch = Scratch()

    private static let shapes = [
        // Arrays of objects, compact and indented, with Python's NaN and trailing commas.
        #"[{"id":1,"text":"é"},{"id":2,"text":null}]"#,
        "\u{FEFF}[\n  {\n    \"id\": 1,\n    \"text\": \"\\u00e9\"\n  },\n  {\n    \"id\": 2\n  }\n]\n",
        #"[{"id": 1, "text": "é",}, {"id": 2, "text": NaN,},]"#,
        // Objects after one another.
        "{\"id\":1,\"text\":\"é\"}\n{\"id\":2,\"text\":null}\n",
        "{\"id\":1,\"text\":\"é\"},\r\n{\"id\":2,\"text\":null},\r\n",
        "{\n \"id\": 1,\n \"text\": \"é\"\n}\n{\n \"id\": 2,\n \"text\": null\n}",
        #"{"id":1,"text":"é"} {"id":2,"text":null}"#,
        // Arrays with a header.
        #"[["id", "text"], [1, "é"], [2, null]]"#,
        "[\"id\",\"text\"]\n[1,\"é\"]\n[2,null]\n",
        // pandas' orients: columns, index, split and table.
        #"{"id":{"0":1,"1":2},"text":{"0":"é","1":null}}"#,
        #"{"0":{"id":1,"text":"é"},"1":{"id":2,"text":null}}"#,
        #"{"columns":["id","text"],"index":[0,1],"data":[[1,"é"],[2,null]]}"#,
        #"{"schema":{"fields":[{"name":"index"}],"primaryKey":["index"]},"data":[{"index":0,"id":1,"text":"é"},{"index":1,"id":2,"text":null}]}"#,
        // Columns as arrays, and records under a key.
        #"{"id": [1, 2], "text": ["é", null]}"#,
        #"{"version": "1.0", "bounds": [0, 1], "data": [{"id": 1, "text": "é"}, {"id": 2, "text": null}]}"#,
    ]

    @Test("All give the same table, whole and in batches", arguments: shapes)
    func sameTable(text: String) throws {
        let path = scratch.file("x.json", text)
        let batches = try TableBatches(path)
        for table in [try TableReader.read(path), try #require(try batches.next())] {
            #expect(table.names == ["id", "text"])
            #expect(table.texts("text") == ["é", nil])
            guard case .int64([1, 2]) = table["id"]?.storage else {
                Issue.record("id is \(String(describing: table["id"]?.storage))")
                continue
            }
        }
        #expect(try batches.next() == nil)
    }

    @Test(
        "Rows under names keep them as a column",
        arguments: [
            #"{"a.mp4": {"label": "REAL", "size": 1}, "b.mp4": {"label": "FAKE", "size": 2}}"#,
            #"{"label": {"a.mp4": "REAL", "b.mp4": "FAKE"}, "size": {"a.mp4": 1, "b.mp4": 2}}"#,
        ])
    func names(text: String) throws {
        let table = try scratch.read("x.json", text)
        #expect(table.names == ["key", "label", "size"])
        #expect(table.texts("key") == ["a.mp4", "b.mp4"])
        #expect(table.texts("label") == ["REAL", "FAKE"])
        #expect(table.notes.count == 1)
    }

    @Test(
        "An object that is not a table is a single row",
        arguments: [
            #"{"id": 1, "text": "é", "spans": [[0, 1]]}"#,
            #"{"id": 1, "text": "é", "size": {"a": 1}, "tags": ["x", "y"]}"#,
        ])
    func record(text: String) throws {
        let table = try scratch.read("x.json", text)
        #expect(table.rowCount == 1)
        #expect(table.texts("text") == ["é"])
    }

    @Test("A line of JSON Lines is a row, whatever it holds")
    func singleLine() throws {
        let line = #"{"messages": [{"role": "user"}, {"role": "assistant"}]}"#
        #expect(try scratch.read("x.jsonl", line).texts("messages") == [#"[{"role":"user"},{"role":"assistant"}]"#])
        #expect(try scratch.read("x.json", line).texts("role") == ["user", "assistant"])
    }

    @Test("Nested values are the same text however they were written")
    func nested() throws {
        let compact = try scratch.read("x.jsonl", #"{"v":{"a":[1,"é\n\"/"],"b":null}}"#)
        let indented = try scratch.read(
            "x.json", "[{\"v\": {\n  \"a\": [ 1, \"\\u00e9\\u000a\\u0022\\/\" ],\n  \"b\": NaN\n}}]")
        #expect(compact.texts("v") == [#"{"a":[1,"é\n\"/"],"b":null}"#])
        #expect(indented.texts("v") == compact.texts("v"))
    }

    @Test("Numbers that Python writes are read")
    func numbers() throws {
        let table = try scratch.read("x.jsonl", "{\"v\": NaN}\n{\"v\": Infinity}\n{\"v\": -Infinity}\n{\"v\": 1}\n")
        guard case .float64(let values) = table["v"]?.storage else {
            Issue.record("v is no number")
            return
        }
        #expect(values[1...] == [.infinity, -.infinity, 1])
        #expect(table["v"]?.validity == [false, true, true, true])
    }

    @Test("Rows know their lines")
    func lines() throws {
        let array = try scratch.read("x.json", "[\n{\"a\": 1},\n\n{\"a\":\n2}, {\"a\": 3}]")
        #expect((0..<3).map { array.lines.line(of: $0) } == [2, 4, 5])
        let lines = try scratch.read("x.jsonl", "\n{\"a\": 1}\n\n{\"a\": 2}\n")
        #expect((0..<2).map { lines.lines.line(of: $0) } == [2, 4])
    }

    @Test("Arrays longer than a batch come in parts")
    func batches() throws {
        let records = (0..<100_000).map { "{\n\"id\": \($0),\n\"text\": \"text \($0)\"\n}" }
        let columns = #"{"id": [\#((0..<100_000).map(String.init).joined(separator: ","))]}"#
        for text in ["[" + records.joined(separator: ",\n") + "]", records.joined(separator: "\n"), columns] {
            let batches = try TableBatches(scratch.file("x.json", text))
            var (count, ids) = (0, [Int64]())
            while let table = try batches.next() {
                count += 1
                if case .int64(let values) = table["id"]?.storage { ids += values }
            }
            #expect(count > 1)
            #expect(ids == Array(0..<100_000))
        }
    }

    @Test(
        "Errors name the line, the row and the byte in the line",
        arguments: [
            (
                "[{\"a\": 1},\n {\"a\": tru}]",
                "line 2 (row 2), byte 8: this is not a JSON value; quote it if it is text"
            ),
            ("[{\"a\": 1},\n", "line 2 (row 2), byte 1: this is not a JSON object; write one object per line"),
            ("[{\"a\": 1}] 2", "line 1 (row 2), byte 12: more text follows the array; make it one array"),
            ("[[1, 2], [3]]", "line 1 (row 2), byte 13: the array has 1 values, but there are 2 columns"),
            ("{\"a\": [1, 2}", "line 1 (row 1), byte 12: expected a comma or the closing bracket"),
        ])
    func errors(text: String, message: String) throws {
        let error = #expect(throws: TableError.self) { try scratch.read("x.json", text) }
        #expect(error?.message == message)
    }
}
