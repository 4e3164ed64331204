import DatasetReader
import TableIO
import Testing

@Suite("Dataset files")
struct FileTests {
    private let folder = Folder()

    @Test("Partition folders become columns")
    func partitions() throws {
        folder.file("data/label=yes/part-0.csv", "n\n1\n2\n")
        folder.file("data/label=no%20way/part-0.csv", "n\n3\n")
        folder.file("data/label=__HIVE_DEFAULT_PARTITION__/part-0.csv", "n\n4\n")
        let data = try DatasetFiles.load(folder.path + "/data", roles: ColumnRoles())
        #expect(data.cells("n") == ["4", "3", "1", "2"])
        #expect(data.cells("label") == [nil, "no way", "yes", "yes"])
    }

    @Test(
        "Recordings are found near their manifest, even with another machine's paths",
        arguments: [
            ("list.csv", "clips/a.wav", "a.wav", "clips/a.wav"),
            ("meta/list.csv", "audio/a.wav", "a.wav", "../audio/a.wav"),
            ("list.csv", "clips/a.wav", "clips\\a.wav", "clips/a.wav"),
            ("list.csv", "clips/a.wav", "/home/ann/corpus/clips/a.wav", "clips/a.wav"),
            ("list.csv", "clips/a.wav", "C:\\corpus\\clips\\a.wav", "clips/a.wav"),
        ])
    func recordings(list: String, recording: String, written: String, found: String) throws {
        folder.file(recording, "RIFF")
        let data = try DatasetFiles.load(
            folder.file(list, "file_name,text\n\(written),hello\n"), roles: ColumnRoles())
        #expect(data.cells("file_name") == [found])
        #expect(data.splits[0].original("file_name")?.text(0) == written)
    }

    @Test("Vote columns are detected under other tools' names")
    func votes() throws {
        let names = [
            ["task", "worker", "label"], ["item", "annotator", "answer"], ["HITId", "WorkerId", "Answer.sentiment"],
        ]
        for columns in names {
            let table = Table(columns: columns.map { Column(name: $0, storage: .utf8(UTF8Column(["x"]))) })
            let found = try #require(VoteColumns(table))
            #expect([found.task, found.worker, found.label] == columns)
        }
    }

    @Test("Reader notes come first and are not repeated per file")
    func notes() throws {
        let rows = (0..<12).map { "\($0).5,\($0 * 2),kind\($0 % 2)\n" }.joined()
        let data = try folder.load(train: rows, test: rows)
        #expect(data.notes.first?.contains("--header") == true)
        #expect(data.notes.count { $0.contains("--header") } == 1)
    }
}
