import DatasetReader
import TableIO
import Testing

@Suite("Values formatted differently across splits")
struct SplitValueTests {
    private let folder = Folder()

    /// The cells of column `v` in two files.
    private func cells(_ train: (name: String, text: String), _ test: (name: String, text: String)) throws -> (
        [String?], [String?]
    ) {
        let data = try DatasetFiles.load(
            [
                (split: "train", paths: [folder.file(train.name, train.text)]),
                (split: "test", paths: [folder.file(test.name, test.text)]),
            ], roles: ColumnRoles())
        return (data.cells("v"), data.cells("v", split: 1))
    }

    @Test(
        "Dates and times",
        arguments: [
            ("2024-01-05", "2024-01-05 00:00:00", "2024-01-05"),
            ("2024-01-05", "2024-01-05T00:00:00.000000", "2024-01-05"),
            ("2024-01-05 10:30:00", "2024-01-05T10:30:00", "2024-01-05 10:30"),
            ("2024-01-05 10:30:15", "2024-01-05T10:30:15Z", "2024-01-05 10:30:15"),
            ("2024-01-05 10:30:00+02:00", "2024-01-05T08:30:00Z", "2024-01-05 08:30"),
            ("2024-01-05", "05.01.2024", "2024-01-05"),
            ("10:30:00", "10:30", "10:30"), ("10:30:00", "10:30:00.000000", "10:30"),
            ("2024-01-05", "45296", "2024-01-05"),
            ("2024-01-05 10:30:00", "2024-01-05 10:30:00", "2024-01-05 10:30:00"),
        ])
    func dates(train: String, test: String, both: String) throws {
        let (one, other) = try cells(("train.csv", "k,v\na,\(train)\n"), ("test.csv", "k,v\na,\(test)\n"))
        #expect(one == [both])
        #expect(other == [both])
    }

    @Test("Milliseconds since 1970")
    func epoch() throws {
        let (one, other) = try cells(
            ("train.csv", "k,v\na,2024-01-05\nb,\n"),
            ("test.jsonl", #"{"k":"a","v":1704412800000}"# + "\n" + #"{"k":"b","v":null}"# + "\n"))
        #expect(one == ["2024-01-05", nil])
        #expect(other == one)
    }

    @Test("Decimal commas in one file and points in the other")
    func decimals() throws {
        let (one, other) = try cells(("train.csv", "k;v\na;18,37\nb;1,250\n"), ("test.csv", "k,v\na,18.37\nb,1.25\n"))
        #expect(one == ["18.37", "1.25"])
        #expect(other == one)
    }

    @Test("Numbers as text and as numbers")
    func numbers() throws {
        let (one, other) = try cells(
            ("train.csv", "k,v\na,64.90\nb,7.00\n"),
            ("test.jsonl", #"{"k":"a","v":64.9}"# + "\n" + #"{"k":"b","v":7.0}"#))
        #expect(one == ["64.9", "7.0"])
        #expect(other == one)
    }
}
