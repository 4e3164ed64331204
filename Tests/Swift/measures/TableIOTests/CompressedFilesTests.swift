import Dispatch
import Glibc
import Testing

@testable import TableIO

@Suite("Compressed files and pipes")
struct CompressedFilesTests {
    private let scratch = Scratch()

    @Test(
        "Compressed files are read transparently",
        arguments: ["rows.csv.gz", "rows.csv.bz2", "rows.csv.xz", "rows.csv.zst", "rows.zip", "rows.parquet.gz"])
    func compressed(file: String) throws {
        for path in [fixture(file), scratch.file("unnamed", try bytes(of: file))] {
            let table = try TableReader.read(path)
            #expect(table.texts("text") == ["é", "a, b"])
            let batches = try TableBatches(path)
            #expect(try batches.next()?.texts("text") == ["é", "a, b"])
        }
    }

    @Test("An archive with several tables is refused with their names")
    func severalTables() throws {
        let error = #expect(throws: TableError.self) { try TableReader.read(fixture("two.zip")) }
        #expect(
            error?.message == "the zip archive holds 2 files (test.csv, été.csv); unpack it and name the one to read")
    }

    @Test(
        "A file that breaks off is an error", arguments: ["rows.csv.gz", "rows.csv.bz2", "rows.csv.xz", "rows.csv.zst"])
    func cut(file: String) throws {
        let whole = try bytes(of: file)
        for length in [12, whole.count / 2, whole.count - 9] {
            #expect(throws: TableError.self) { try TableReader.read(scratch.file("x.csv.gz", Array(whole[..<length]))) }
        }
    }

    @Test("Named pipes are read once from start to end", arguments: ["rows.csv.gz", "types.parquet", "people.xlsx"])
    func pipes(file: String) throws {
        let path = scratch.path + "/pipe"
        #expect(mkfifo(path, 0o600) == 0)
        let content = try bytes(of: file)
        DispatchQueue.global().async {
            let pipe = open(path, O_WRONLY)
            _ = write(pipe, content, content.count)
            close(pipe)
        }
        let table = try TableReader.read(path)
        #expect(table.rowCount == (file == "rows.csv.gz" ? 2 : 3))
    }

    @Test("The format is inferred from the extension before the compression suffix")
    func names() throws {
        #expect(try TableFormat(path: "a.b/x.jsonl.gz") == .jsonl)
        #expect(try TableFormat(path: "X.TSV.ZST") == .tsv)
        #expect(try TableFormat(path: "x.parq") == .parquet)
        #expect(throws: TableError.self) { try TableFormat(path: "x.gz") }
    }
}
