import DataMeasures
import DatasetReader
import QuorumCore
import TableIO
import Testing

/// Properties that are normal for a kind of dataset are not reported as problems.
@Suite struct ExpectationTests {
    private let roles = ColumnRoles(label: ColumnRoles.Role("label"), text: ColumnRoles.Role("text"))

    @Test func voteRowsSkipOrderAndDuplicateChecks() {
        let rows = (0..<240).map { (task: $0 / 4, worker: $0 % 4) }
        let table = Rows.table([
            "task": rows.map { "t\($0.task)" }, "worker": rows.map { "w\($0.worker)" },
            "text": rows.map { "number \($0.task * 7919) is the text of this task" },
            "label": rows.map { $0.task % 3 == 0 ? "good" : "bad" },
        ])
        let votes = Dataset.Votes(table: table, origin: "the file")
        for (votes, verdict) in [(votes, Verdict.skipped), (nil, .warn)] {
            let report = Measures.run(Rows.input(["data": table], roles: roles, votes: votes))
            #expect(report[check: "leakage.order"]?.verdict == verdict)
            #expect((report[check: "duplicates.near"]?.verdict == .skipped) == (verdict == .skipped))
            #expect((report[check: "leakage.target"]?.verdict == .skipped) == (verdict == .skipped))
        }
    }

    @Test(arguments: ["good", "hateful"])
    func moderationDatasetsMayContainUnsafeWords(label: String) {
        let table = Rows.table([
            "text": (0..<40).map { $0 % 4 == 0 ? "what a fucking day" : "a quiet day" },
            "label": (0..<40).map { $0 % 4 == 0 ? label : "other" },
        ])
        let found = Measures.run(Rows.input(["data": table], roles: roles))[check: "content.unsafe"]
        #expect(found?.verdict == (label == "hateful" ? .pass : .warn))
        #expect(found?.summary.contains("expected") == (label == "hateful"))
        let texts = Rows.table(["text": (0..<40).map { $0 % 4 == 0 ? "what a fucking day" : "a quiet day" }])
        let unlabeled = Rows.input(["data": texts], roles: ColumnRoles(text: ColumnRoles.Role("text")))
        #expect(Measures.run(unlabeled)[check: "content.unsafe"]?.verdict == .fail)
    }

    /// Religion terms are not compared with gender terms.
    @Test func onlyTermsOfOneAttributeAreCompared() {
        var generator = SplitMix64(seed: 51)
        let texts = (0..<600).map { row in
            let words = [["she", "nurse"], ["muslim", "prayer"], ["christian", "church"]][row % 3]
            let others = (0..<5).map { _ in "w\(Int.random(in: 0..<40, using: &generator))" }
            return (words + others).joined(separator: " ")
        }
        let report = Measures.run(
            Rows.input(["data": Rows.table(["text": texts])], roles: ColumnRoles(text: ColumnRoles.Role("text"))))
        guard case .list(let found) = report.value("bias.npmi", "differences") else {
            Issue.record("no differences")
            return
        }
        #expect(!found.isEmpty && found.allSatisfy { $0["term"] != .text("she") && $0["other"] != .text("she") })
        #expect(report[check: "bias.npmi"]?.verdict == .warn)
    }

    /// Competition test sets usually have no labels.
    @Test func aSplitMayHaveNoLabels() {
        var generator = SplitMix64(seed: 52)
        func cells(_ count: Int) -> [String] {
            (0..<count).map { _ in "\(Int.random(in: 0..<100_000, using: &generator))" }
        }
        let labels = (0..<200).map { $0 % 3 == 0 ? "yes" : "no" }
        let train = Rows.table(["x": cells(200), "copy": labels.map { $0 + "!" }, "label": labels])
        let test = Rows.table(["x": cells(80), "copy": (0..<80).map { $0 % 3 == 0 ? "yes!" : "no!" }])
        let report = Measures.run(
            Rows.input(["train": train, "test": test], roles: ColumnRoles(label: ColumnRoles.Role("label"))))
        #expect(report[check: "leakage.target"]?.verdict == .fail)
        #expect(report[check: "leakage.order"]?.verdict == .pass)
        #expect(report[check: "stats.labels"]?.verdict == .pass)
        #expect(report[check: "drift.labels"]?.summary == "split 'test' has no labels to compare")
        #expect(report[check: "splits.novel"]?.verdict == .pass)
    }
}
