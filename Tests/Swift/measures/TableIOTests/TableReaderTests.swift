import Glibc
import QuorumCore
import Testing

@testable import TableIO

@Suite("Reading by file name")
struct TableReaderTests {
    private let scratch = Scratch()

    @Test("Missing files, empty files and folders are reported", arguments: TableFormat.allCases)
    func unreadable(format: TableFormat) throws {
        let missing = scratch.path + "/none." + format.rawValue
        #expect(throws: TableError(.missingFile, missing, "there is no such file; check the path")) {
            try TableReader.read(missing)
        }
        let empty = scratch.file("empty." + format.rawValue, "")
        #expect(throws: TableError(.empty, empty, "the file is empty; check the program that wrote it")) {
            try TableReader.read(empty)
        }
        #expect(throws: TableError(.unreadable, scratch.path, "this is a folder; name a file in it")) {
            try TableReader.read(scratch.path, format: format)
        }
    }

    @Test(
        "Text is read whatever its name, unless that is of another kind of file", arguments: ["x.txt", "x", "x.data"])
    func unnamed(name: String) throws {
        #expect(try TableReader.read(scratch.file(name, "a\n1\n")).texts("a") == ["1"])
        #expect(try TableReader.read(scratch.file(name, #"[{"a": "1"}]"#)).texts("a") == ["1"])
        #expect(throws: TableError.self) { try TableFormat(path: name) }
    }

    @Test("An unknown extension is rejected unless the format is specified")
    func unknown() throws {
        let path = scratch.file("x.py", "a\n1\n")
        #expect { try TableReader.read(path) } throws: { error in
            (error as? TableError).map { $0.code == .unknownFormat && $0.message.contains(".csv") } == true
        }
        #expect(try TableReader.read(path, format: .csv).texts("a") == ["1"])
    }

    @Test("Extensions are read in any case")
    func letterCase() throws {
        #expect(try scratch.read("X.Data.CSV", "a\n1\n").rowCount == 1)
    }

    @Test(
        "Files are read as what they are, not as what they are named", arguments: ["x.csv", "x.jsonl", "x.xlsx", "x"])
    func disguised(name: String) throws {
        for (fixture, title) in [("types.parquet", "Parquet"), ("types.arrow", "Arrow"), ("people.xlsx", "Excel")] {
            let path = scratch.file(name, try bytes(of: fixture))
            let table = try TableReader.read(path)
            #expect(table.rowCount == 3)
            let isNamed = name != "x" && !(name == "x.xlsx" && title == "Excel")
            #expect(table.notes.contains { $0.code == .format && $0.message.contains(title) } == isNamed)
        }
    }

    @Test(
        "Files that are not tables are reported",
        arguments: [
            ([0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1], "save it as .xlsx or CSV"),
            (Array("<!DOCTYPE html>\n<html>".utf8), "web page"),
            (Array("version https://git-lfs.github.com/spec/v1\noid sha256:0".utf8), "git lfs pull"),
        ] as [([UInt8], String)])
    func noTables(bytes: [UInt8], hint: String) throws {
        for name in ["x.csv", "x.xls", "x.xlsx", "x.json"] {
            let path = scratch.file(name, bytes)
            let error = #expect(throws: TableError.self) { try TableReader.read(path) }
            #expect(error?.message.contains(hint) == true)
        }
    }
}
