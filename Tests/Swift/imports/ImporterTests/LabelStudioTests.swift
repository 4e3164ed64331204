import DatasetReader
import Foundation
import Importer
import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@Suite("Label Studio's exports")
struct LabelStudioTests {
    private func fixturePath(_ name: String) -> String {
        URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/label_studio_\(name).json").path
    }

    @Test("Choices that Label Studio exported")
    func choices() async throws {
        try await ImportFixture.with { fixture in
            let counts = try await fixture.add(fixturePath("choices"), users: ["label-studio-1": "lead"])
            // Ground truth becomes gold.
            #expect((counts.items, counts.annotations, counts.gold, counts.people) == (3, 4, 1, 1))
            let tasks = try await fixture.tasks()
            #expect(tasks[0].consensus?.label == "positive" && tasks[0].consensus?.method == ConsensusLabel.gold)
            #expect(tasks.dropFirst().map(\.task.state) == [.open, .open])
            #expect(tasks[1].annotations.map(\.answer) == ["negative", "positive"])
            #expect(tasks[2].annotations.map(\.answer) == ["negative"])
            #expect(tasks[0].annotations[0].submittedAt.iso8601.hasPrefix("20"))
            let again = try await fixture.add(fixturePath("choices"), users: ["label-studio-1": "lead"])
            #expect((again.items, again.annotations, again.annotationsPresent) == (0, 0, 4))
        }
    }

    @Test("Predictions in the export are imported")
    func snapshot() async throws {
        try await ImportFixture.with { fixture in
            let counts = try await fixture.add(fixturePath("snapshot"))
            #expect((counts.items, counts.predictions, counts.annotations) == (3, 1, 4))
            let names = try await fixture.store.accounts.users().map(\.name)
            #expect(names.contains("ann@example.com"))
        }
    }

    @Test("Sets, spans, ratings and comparisons that Label Studio exported")
    func kinds() async throws {
        let answers: [(String, TaskKind, [String], [[String]])] = [
            (
                "multilabel", .multilabel, ["food", "place", "person"],
                [["[\"food\",\"person\"]"], ["[\"place\"]", "[]"]]
            ),
            (
                "spans", .span, ["person", "place"],
                [
                    ["[{\"start\":0,\"end\":3,\"label\":\"person\"}]"],
                    ["[{\"start\":2,\"end\":5,\"label\":\"person\"}]", "[]"],
                ]
            ), ("rating", .rating, [], [["5"], ["1", "1"]]),
            ("pairwise", .pairwise, [], [["a"], ["b", "a"]]),
        ]
        for (name, kind, labels, expected) in answers {
            try await ImportFixture.with(kind, labels: labels) { fixture in
                var columns = ImportColumns()
                (columns.a, columns.b) = ("first", "second")
                _ = try await fixture.add(fixturePath(name), columns: columns)
                #expect(try await fixture.tasks().map { $0.annotations.map(\.answer) } == expected, "\(name)")
            }
        }
    }

    @Test("UTF-16 span offsets are corrected using the span's text")
    func utf16Spans() async throws {
        try await ImportFixture.with(.span, labels: ["person"]) { fixture in
            let path = try fixture.write(
                "x.json",
                """
                [{"id": 1, "data": {"text": "😀 Ada."}, "annotations": [{"id": 2, "completed_by": {"email": "a@b.c"},
                "result": [{"type": "labels", "value": {"start": 3, "end": 6, "text": "Ada", "labels": ["person"]}}]}]}]
                """)
            _ = try await fixture.add(path)
            let answer = try await fixture.tasks()[0].annotations[0].answer
            #expect(answer == "[{\"start\":2,\"end\":5,\"label\":\"person\"}]")
        }
    }

    @Test("Ambiguous answers are never chosen arbitrarily")
    func ambiguousAnswers() async throws {
        func export(_ result: String) -> String {
            """
            [{"id": 1, "data": {"text": "Fine."}, "annotations": [{"id": 1, "completed_by": 1, "result": [\(result)]}]}]
            """
        }
        func choice(_ labels: String, from control: String) -> String {
            #"{"type": "choices", "from_name": "\#(control)", "to_name": "t", "value": {"choices": [\#(labels)]}}"#
        }
        try await ImportFixture.with { fixture in
            let two = try fixture.write("two.json", export(choice(#""positive", "negative""#, from: "a")))
            let outcome = try await fixture.outcome(two)
            #expect((outcome.counts.items, outcome.counts.annotations) == (1, 0))
            #expect(outcome.leftOut.lines == ["1 answer left out: no single answer of the kind classification (row 1)"])
            let controls = try fixture.write(
                "controls.json",
                export(choice(#""positive""#, from: "mood") + ", " + choice(#""negative""#, from: "quality")))
            await expectError(row: nil, field: "label", mentioning: "mood and quality") {
                _ = try await fixture.add(controls)
            }
            await expectError(row: nil, field: nil, mentioning: "gold") {
                _ = try await fixture.add(controls, as: .gold)
            }
            var columns = ImportColumns()
            columns.label = "quality"
            #expect(try await fixture.add(controls, columns: columns).annotations == 1)
            #expect(try await fixture.tasks()[0].annotations.map(\.answer) == ["negative"])
        }
    }
}
