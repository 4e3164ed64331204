import DatasetReader
import Foundation
import Importer
import LabelStore
import QuorumCore
import ServiceRecords
import TableIO
import Testing

/// Exports are imported in full, except for parts that are empty or do not fit the project.
@Suite("Exports of other tools")
struct ToolExportTests {
    private func answers(_ fixture: ImportFixture) async throws -> [[String]] {
        try await fixture.tasks().map { $0.annotations.map(\.answer) }
    }

    /// A Label Studio annotation with one choice.
    private func choice(_ label: String, by person: String, _ more: String = "") -> String {
        """
        {"id": 1, "completed_by": \(person), \(more)
         "result": [{"type": "choices", "from_name": "mood", "value": {"choices": ["\(label)"]}}]}
        """
    }

    @Test("Label Studio before 1.0, with deleted users, skipped tasks and records of another kind")
    func oldLabelStudio() async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write(
                "old.json",
                """
                [{"id": 1, "data": {"review": "Fine."}, "completions": [
                    \(choice("positive", by: "null", "\"created_at\": 1577880000,")), \(choice("positive", by: "null")),
                    \(choice("negative", by: "7", "\"skipped\": true,")), {"id": 9, "completed_by": 8, "result": []}]},
                 {"id": 2, "data": {"review": "Bad."}, "completions": [
                    \(choice("neutral", by: "3")), \(choice("positive", by: "4")), \(choice("negative", by: "4")),
                    \(choice("negative", by: "5", "\"honeypot\": true,"))],
                  "predictions": [{"model_version": "m", "score": 12.5, "result": [
                    {"type": "choices", "from_name": "mood", "value": {"choices": ["negative"]}}]}, 17]},
                 {"id": 3.0, "data": {"review": ""}}, {"name": "no task"}, {"id": 4, "data": {"review": "So so."}}]
                """)
            let outcome = try await fixture.outcome(path)
            let counts = outcome.counts
            #expect((counts.items, counts.annotations, counts.predictions, counts.gold) == (3, 3, 1, 1))
            let tasks = try await fixture.tasks()
            #expect(tasks[0].consensus?.label == "positive")
            #expect(tasks[0].annotations[0].submittedAt.iso8601.hasPrefix("2020-01-01T12:00"))
            #expect(tasks[1].annotations.map(\.answer) == ["negative"])
            let warnings = outcome.leftOut.lines.joined(by: "\n").text
            for words in [
                "1 answer left out: skipped", "1 answer left out: empty", "\"neutral\" is not a label of this project",
                "1 record left out: it is empty", "1 record left out: not a record of a Label Studio export",
            ] { #expect(warnings.contains(words), "\(warnings)") }
        }
    }

    @Test("Spans are located by their exported text")
    func spanOffsets() async throws {
        func region(_ start: Int, _ words: String, _ type: String = "labels") -> String {
            """
            {"type": "\(type)", "from_name": "\(type)", "value":
                {"start": \(start), "end": \(start + words.utf16.count), "text": "\(words)", "\(type)": ["place"]}}
            """
        }
        func task(_ regions: String...) -> String {
            """
            {"data": {"text": "One 😀.\\r\\nTwo.\\r\\nTo Rome by Bern."}, "annotations": [
                {"completed_by": 1, "result": [\(regions.joined(separator: ","))]}]}
            """
        }
        try await ImportFixture.with(.span, labels: ["place"]) { fixture in
            // Browser offsets: the emoji counts as two, and CRLF as one.
            let tasks = [task(region(16, "Rome"), region(24, "Bern")), task(region(16, "Rome", "choices"))]
            for (number, tasks) in tasks.enumerated() {
                _ = try await fixture.add(
                    fixture.write("\(number).json", "[\(tasks)]"), users: ["label-studio-1": "p\(number)"])
            }
            let rome = "{\"start\":17,\"end\":21,\"label\":\"place\"}"
            #expect(
                try await answers(fixture) == [
                    ["[\(rome),{\"start\":25,\"end\":29,\"label\":\"place\"}]", "[\(rome)]"]
                ])
            let odd = try await fixture.outcome(fixture.write("odd.json", "[\(task(region(3, "Oslo")))]"))
            #expect(
                odd.leftOut.lines.count == 1 && odd.leftOut.lines[0].text.contains("a span does not match the text"))
        }
    }

    @Test("A time that is out of range does not stop the import")
    func nanosecondTimes() async throws {
        let time = "1700000000000000000"
        let annotation = choice("positive", by: "1", "\"created_at\": \(time),")
        let labelStudio = #"[{"id": 1, "data": {"text": "Fine."}, "annotations": [\#(annotation)]}]"#
        let prodigy = """
            {"text": "Bad.", "_input_hash": 1, "_task_hash": 5, "accept": ["negative"], "answer": "accept", \
            "_annotator_id": "ann", "_view_id": "choice", "_timestamp": \(time)}
            """
        try await ImportFixture.with { fixture in
            _ = try await fixture.outcome(try fixture.write("studio.json", labelStudio))
            _ = try await fixture.outcome(try fixture.write("prodigy.jsonl", prodigy))
            #expect(try await answers(fixture) == [["positive"], ["negative"]])
        }
    }

    @Test("An annotation without the selected control has no answer")
    func missingControl() async throws {
        let annotations =
            choice("positive", by: "1") + "," + choice("negative", by: "2").replacing("mood", with: "tone")
        let export = #"[{"id": 1, "data": {"text": "Fine."}, "annotations": [\#(annotations)]}]"#
        try await ImportFixture.with { fixture in
            var columns = ImportColumns()
            columns.label = "mood"
            _ = try await fixture.outcome(try fixture.write("studio.json", export), columns: columns)
            #expect(try await answers(fixture) == [["positive"]])
        }
    }

    @Test("Prodigy answers are imported unless rejected or ignored")
    func prodigy() async throws {
        func line(_ hash: Int, _ person: String, _ accept: String, _ answer: String = "accept") -> String {
            """
            {"text": "Text \(hash)", "_input_hash": \(hash), "_task_hash": 5, "accept": [\(accept)], "answer": "\(answer)", \
            "options": [{"id": "positive"}], "meta": {"page": 3}, "_annotator_id": "\(person)", "_view_id": "choice"}

            """
        }
        try await ImportFixture.with { fixture in
            let text =
                line(-1, "ann", "\"positive\"") + line(-1, "ben", "\"positive\"")
                + line(-1, "cat", "\"negative\"", "reject")
                + line(2, "ann", "\"negative\"", "ignore") + line(3, "ann", "\"positive\",\"negative\"")
            let outcome = try await fixture.outcome(try fixture.write("out.jsonl", text))
            #expect((outcome.counts.items, outcome.counts.annotations, outcome.counts.settled) == (3, 2, 1))
            #expect(try await answers(fixture) == [["positive", "positive"], [], []])
            #expect(outcome.leftOut.reasons.map(\.count) == [1, 1, 1])
            guard case .text(let span) = try await fixture.tasks()[0].chunk.content else { return }
            #expect(span.metadata == "{\"meta\":{\"page\":3}}")
        }
    }

    @Test("doccano's files, which are named after people")
    func doccano() async throws {
        try await ImportFixture.with(.span, labels: ["person"]) { fixture in
            for name in ["ann", "ben"] {
                let path = try fixture.write(
                    "\(name).jsonl",
                    """
                    {"id": 1, "text": "Ada sings.", "label": [[0, 3, "person"]]}
                    {"id": 2, "text": "Nobody.", "label": []}

                    """)
                #expect(try await fixture.add(path).annotations == 1)
            }
            let span = "[{\"start\":0,\"end\":3,\"label\":\"person\"}]"
            #expect(try await answers(fixture) == [[span, span], []])
        }
        try await ImportFixture.with { fixture in
            let path = try fixture.write("all.jsonl", "{\"id\": 1, \"text\": \"Fine.\", \"label\": [\"positive\"]}\n")
            // A plain label list is not specific to doccano.
            #expect(try await fixture.add(path).annotations == 0)
            #expect(try await fixture.outcome(path, .doccano).counts.itemsPresent == 1)
            #expect(try await answers(fixture) == [["positive"]])
        }
    }

    @Test("Other columns stay with their item")
    func metadata() async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write(
                "items.csv", "id,text,prediction,model,year,site,note\n1,A,positive,m,2026,\"x \"\"y\"\"\",\n2,B,,,,,\n"
            )
            _ = try await fixture.add(path)
            let found = try await fixture.tasks().map { task -> String? in
                guard case .text(let span) = task.chunk.content else { return nil }
                return span.metadata
            }
            #expect(found == [#"{"year":"2026","site":"x \"y\""}"#, nil])
        }
    }

    @Test("Hugging Face class labels are imported by name")
    func classLabels() async throws {
        try await ImportFixture.with { fixture in
            let path = fixture.folder.appending(path: "rows.parquet").path
            let names = #"{"info":{"features":{"label":{"names":["negative","positive"],"_type":"ClassLabel"}}}}"#
            let writer = try ParquetWriter(
                path: path,
                schema: [("text", ParquetField.FieldType.utf8), ("label", .int64), ("annotator", .utf8)].map {
                    ParquetField(name: $0.0, type: $0.1, compressed: true)
                }, metadata: ["huggingface": names])
            try writer.write(
                Table(columns: [
                    Column(name: "text", storage: .utf8(UTF8Column(["A", "B"]))),
                    Column(name: "label", storage: .int64([1, 0])),
                    Column(name: "annotator", storage: .utf8(UTF8Column(["ann", "ann"]))),
                ]))
            try writer.close()
            _ = try await fixture.add(path, as: .annotations)
            #expect(try await answers(fixture) == [["positive"], ["negative"]])
        }
    }
}
