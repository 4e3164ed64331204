import DataMeasures
import DatasetReader
import TableIO
import Testing

/// Cleaning a dataset while keeping one split unchanged.
@Suite struct CleanPlanTests {
    private func sentence(_ number: Int) -> String {
        (0..<12).map { "w\(number)x\($0)" }.joined(separator: " ")
    }

    private func table(_ texts: [String], _ speakers: [String]) -> Table {
        Rows.table(["text": texts, "speaker": speakers])
    }

    private func input(speaker: ColumnRoles.Role.Choice = .given) -> Dataset {
        // Row 0 is also in test, row 1 nearly so, and row 2 shares a speaker with test. Rows 2 and 3 have the same
        // text, and rows 4 and 5 are identical.
        let train = table(
            [sentence(0), sentence(1) + " more", sentence(2), sentence(2), sentence(4), sentence(4)],
            ["a", "b", "t", "c", "d", "d"])
        let test = table([sentence(0), sentence(0), sentence(1), sentence(9)], ["a", "a", "x", "t"])
        return Rows.input(
            ["train": train, "test": test],
            roles: ColumnRoles(text: ColumnRoles.Role("text"), groups: [ColumnRoles.Role("speaker", speaker)]))
    }

    @Test func keepsASplitWhole() throws {
        #expect(throws: DatasetError.self) { try CleanPlan(input(), keeping: ["test"]) }
        let plan = try CleanPlan(input(), options: CleanOptions(keptSplits: ["test"], maxLoss: 1))
        #expect(plan.rows[1].map(\.row) == [0, 1, 2, 3] && plan.rows[1].allSatisfy { $0.split == 1 })
        #expect(plan.rows[0].map(\.row) == [3, 4])
        #expect(plan.changes.map(\.row) == [0, 1, 2, 5] && plan.changes.allSatisfy { $0.to == nil && $0.split == 0 })
        #expect(plan.changes.map(\.reason) == [.duplicate, .related, .related, .duplicate])
        #expect(plan.changes.map { $0.kept?.row } == [0, 2, 3, 4])
    }

    @Test func detectedGroupsDropNoRows() throws {
        #expect(try CleanPlan(input(speaker: .byName), keeping: ["test"]).rows[0].map(\.row) == [2, 3, 4])
    }

    @Test func dropsDuplicatesFromTestByDefault() throws {
        let (train, test) = (
            table([0, 1].map(sentence), ["a", "b"]), table([0, 2, 3].map(sentence), ["a", "c", "d"])
        )
        let plan = try CleanPlan(Rows.input(["train": train, "test": test]))
        #expect(plan.changes.contains { $0.split == 1 && $0.reason == .duplicate })
    }

    @Test(arguments: [["tset"], ["train", "test"]])
    func rejectsInvalidSplitsToKeep(splits: [String]) {
        #expect(throws: DatasetError.self) { try CleanPlan(input(), keeping: splits) }
    }

    @Test func refusesToEmptyASplit() {
        let rows = table([sentence(0)], ["a"])
        let error = #expect(throws: DatasetError.self) {
            try CleanPlan(Rows.input(["train": rows, "test": rows]), keeping: ["test"])
        }
        #expect(error?.code == "nothing_left")
    }
}
