import Foundation
import Importer
import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Importing files")
struct ImporterTests {
    @Test("A table of items with predictions")
    func items() async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write(
                "items.csv",
                """
                id,text,group,prediction,score,model
                one,"A ""line""
                of text",g,positive,0.75,m
                two,Another,,,,

                """)
            let counts = try await fixture.add(path)
            #expect((counts.items, counts.predictions) == (2, 1))
            let tasks = try await fixture.tasks()
            guard case .text(let span) = tasks[0].chunk.content else { throw ImportError("test", path, "no text") }
            #expect(span.text == "A \"line\"\nof text")
            #expect(try await fixture.add(path).itemsPresent == 2)
        }
    }

    @Test("A table as a spreadsheet saves it: decimal commas, labels in capitals, empty rows at the end")
    func spreadsheet() async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write(
                "items.csv", "id;text;prediction;score;model\n1;A;POSITIVE;0,5;m\n2;B; negative ;n/a;m\n;;;;\n;;;;\n")
            let counts = try await fixture.add(path)
            #expect((counts.items, counts.predictions) == (2, 2))
        }
    }

    @Test("Items without IDs are identified by their content")
    func contentNames() async throws {
        try await ImportFixture.with { fixture in
            #expect(
                try await fixture.add(try fixture.write("a.jsonl", "{\"text\": \"A\"}\n{\"text\": \"B\"}\n")).items == 2
            )
            let more = try await fixture.add(try fixture.write("b.csv", "text\nB\nC\n"))
            #expect((more.items, more.itemsPresent) == (1, 1))
        }
    }

    @Test(
        "Nothing is imported from a file with an invalid row",
        arguments: [
            ("text,prediction,score,model\nA,positive,0.5,m\nB,positive,1.5,m\n", 2, "score"),
            ("text,prediction,score,model\nA,positive,0.5,m\nB,neither,0.5,m\n", 2, "prediction"),
            ("text,prediction,score\nA,positive,0.5\n", 1, "model"),
            ("text,id\nA,1\n  ,2\n", 2, "text"), ("text,id\nA,1\nB,1\n", 2, "id"),
        ])
    func invalidRows(file: (text: String, row: Int, field: String)) async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write("x.csv", file.text)
            await expectError(row: file.row, field: file.field) { _ = try await fixture.add(path) }
            #expect(try await fixture.tasks().isEmpty)
        }
    }

    @Test("The error for a missing column lists the existing ones")
    func missingColumn() async throws {
        try await ImportFixture.with { fixture in
            let path = try fixture.write("x.csv", "words,id\nA,1\n")
            await expectError(row: nil, field: "text", mentioning: "words, id") { _ = try await fixture.add(path) }
            var columns = ImportColumns()
            columns.text = "words"
            #expect(try await fixture.add(path, columns: columns).items == 1)
        }
    }

    @Test("Predictions name items or tasks, and may have a score for each label")
    func predictions() async throws {
        try await ImportFixture.with { fixture in
            _ = try await fixture.add(try fixture.write("items.csv", "id,text\n1,A\n2,B\n"))
            let path = try fixture.write(
                "said.jsonl",
                """
                {"id": 1, "scores": {"positive": 0.3, "negative": 0.7}}
                {"task": 2, "label": "positive", "score": 0.9}

                """)
            #expect(try await fixture.add(path, as: .predictions, model: "m").predictions == 2)
            #expect(try await fixture.add(path, as: .predictions, model: "m").predictionsPresent == 2)
            let unknown = try fixture.write("other.csv", "id,label\n3,positive\n")
            await expectError(row: 1, field: "id") { _ = try await fixture.add(unknown, as: .predictions, model: "m") }
        }
    }

    @Test(
        "Times with offsets and fractions are read",
        arguments: [
            ("2026-03-01T09:30:00.250Z", 1_772_357_400_250), ("2026-03-01 10:30:00+01:00", 1_772_357_400_000),
            ("2026-03-01", 1_772_323_200_000), ("1969-12-31T23:59:59.999999Z", -1),
            ("2024-02-29T00:00Z", 1_709_164_800_000),
        ])
    func times(text: String, milliseconds: Int64) {
        #expect(Timestamp(iso8601: text)?.milliseconds == milliseconds)
    }

    @Test(
        "Invalid times are rejected",
        arguments: [
            "", "2026", "2026-02-30", "2026-13-01", "2026-03-01T25:00:00Z", "2026-03-01T09:30:00X", "yesterday",
        ])
    func invalidTimes(text: String) { #expect(Timestamp(iso8601: text) == nil) }

    @Test("An invalid row in a later batch rejects the whole file")
    func wholeFile() async throws {
        try await ImportFixture.with { fixture in
            // More rows than are added at once.
            let rows = (0..<4500).map { "\($0),Text \($0)." }
            let path = try fixture.write(
                "items.csv", (["id,text"] + rows + ["7,Another text."]).joined(separator: "\n"))
            await expectError(row: 4501, field: "id", mentioning: "\"7\"") { _ = try await fixture.add(path) }
            #expect(try await fixture.tasks().isEmpty)

            _ = try await fixture.store.accounts.createUser(
                name: "stranger", passwordHash: "hash", role: .member, by: UserID(1), at: ImportFixture.now)
            let answers = (0..<4500).map { "\($0),Text \($0).,ann,positive" } + ["4500,Text.,stranger,positive"]
            let past = try fixture.write(
                "past.csv", (["id,text,annotator,label"] + answers).joined(separator: "\n"))
            await expectError(row: 4501, field: "annotator", mentioning: "stranger") {
                _ = try await fixture.add(past, as: .annotations)
            }
            #expect(try await fixture.tasks().isEmpty)
        }
    }

    @Test("A task number identifies the task, with or without its text")
    func taskAndText() async throws {
        try await ImportFixture.with { fixture in
            _ = try await fixture.add(try fixture.write("items.csv", "text\nFine.\nPoor.\n"))
            let task = try await fixture.tasks()[1].task.id
            let gold = try fixture.write("gold.csv", "task,text,label\n\(task),Poor.,negative\n")
            #expect(try await fixture.add(gold, as: .gold).gold == 1)
            #expect(try await fixture.tasks().map(\.consensus?.label) == [nil, "negative"])
            let other = try fixture.write("other.csv", "task,text,label\n\(task),Else.,negative\n")
            await expectError(row: 1, field: "id", mentioning: "a different text") {
                _ = try await fixture.add(other, as: .gold)
            }
            let unknown = try fixture.write("unknown.csv", "task,text,label\n999,Else.,negative\n")
            await expectError(row: 1, field: "id", mentioning: "task 999") {
                _ = try await fixture.add(unknown, as: .gold)
            }
        }
    }

    @Test("A pair's prompt is validated like its texts")
    func prompt() async throws {
        try await ImportFixture.with(.pairwise, labels: []) { fixture in
            let path = try fixture.write(
                "pairs.jsonl",
                """
                {"text": "Why?", "a": "One", "b": "Two"}
                {"text": "Why\\u0000?", "a": "One", "b": "Three"}
                """)
            await expectError(row: 2, field: "text", mentioning: "NUL") { _ = try await fixture.add(path) }
        }
    }
}
