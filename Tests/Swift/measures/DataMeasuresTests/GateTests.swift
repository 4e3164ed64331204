import DataMeasures
import Foundation
import TableIO
import Testing

@Suite struct GateTests {
    private let train = Rows.table(["a": ["1", "2", "3"]])

    private func report(test: [String]) -> Report {
        Measures.run(Rows.input(["train": train, "test": Rows.table(["a": test])]))
    }

    @Test(arguments: [
        ("fail", ["leakage.exact_overlap"]), ("leakage", ["leakage.exact_overlap"]), ("none", []),
        ("duplicates.exact:fail", []), ("stats,leakage.exact_overlap:fail", ["leakage.exact_overlap"]),
    ])
    func reportsMatchingFailures(list: String, failures: [String]) throws {
        #expect(try Gate(parsing: list).failures(in: report(test: ["1", "2", "3"])).map(\.id) == failures)
    }

    @Test(arguments: [
        "", "fail,", "leak", "fail:warn", "leakage:pass", "leakage:fail:fail", "skipped", "new:new", "none:new",
        "leakage:",
    ])
    func rejectsInvalidRules(list: String) {
        #expect(throws: GateError.self) { try Gate(parsing: list) }
    }

    @Test(arguments: ["leakage.group", "leakage.group:fail"])
    func aCheckThatIsNamedHasToRun(list: String) throws {
        let failure = try #require(try Gate(parsing: list).failures(in: report(test: ["4"])).first)
        #expect(failure.id == "leakage.group" && !failure.couldRun && failure.reason.contains("no group column"))
        let few = Measures.run(
            Rows.input(["train": train, "test": train]), settings: MeasureSettings(checks: ["stats.columns"]))
        #expect(try Gate(parsing: list).failures(in: few).map(\.couldRun) == [false])
        #expect(try Gate(parsing: "leakage").failures(in: few).isEmpty)
    }

    /// Returns the checks that fail the gate when the test split changes from `before` to `after`.
    private func failures(_ list: String, before: [String], after: [String]) throws -> [String] {
        let old = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).json")
        defer { try? FileManager.default.removeItem(at: old) }
        try Data(report(test: before).json()).write(to: old)
        var report = report(test: after)
        report.comparison = try ReportComparison(report, with: old.path)
        return try Gate(parsing: list).failures(in: report).map(\.id)
    }

    @Test func onlyNewFindingsFailWhereAsked() throws {
        let overlap = "leakage.exact_overlap"
        #expect(try failures("leakage:new", before: ["1", "4", "5"], after: ["1", "4", "5"]) == [])
        #expect(try failures("leakage:fail", before: ["1", "4", "5"], after: ["1", "4", "5"]) == [overlap])
        #expect(try failures("leakage:new", before: ["1", "2", "5"], after: ["1", "4", "5"]) == [])
        #expect(try failures("leakage:new", before: ["1", "4", "5"], after: ["1", "2", "5"]) == [overlap])
        #expect(try failures("new:fail", before: ["4", "5", "6"], after: ["1", "5", "6"]).contains(overlap))
        // It couldn't run before either.
        #expect(try failures("leakage.group:new", before: ["4"], after: ["4"]) == [])
        #expect(try Gate(parsing: "fail,leakage:new").needsComparison && !Gate(parsing: "fail").needsComparison)
    }

    @Test(arguments: [
        ("leakage.exact_overlp", "leakage.exact_overlap"), ("exact_overlap", "leakage.exact_overlap"),
        ("Leakage", "leakage"), ("fial", "fail"),
    ])
    func aMistypedNameGetsASuggestion(typed: String, meant: String) {
        let error = #expect(throws: GateError.self) { try Gate(parsing: typed + ":fail") }
        #expect(error?.description.contains("did you mean \(meant)?") == true)
        guard meant != "fail" else { return }
        let unknown = #expect(throws: UnknownCheck.self) { try Measures.checkIDs(in: "stats," + typed) }
        #expect(unknown?.description.contains("'\(typed)'; did you mean \(meant)?") == true)
    }

    @Test func anUnknownNameListsAllChecks() {
        let unknown = #expect(throws: UnknownCheck.self) { try Measures.checkIDs(in: "penguins") }
        #expect(unknown?.description.contains("the checks are: stats.columns, ") == true)
    }
}
