import Testing

@testable import TableIO

@Suite("Rows copied between files")
struct RowCopyTests {
    private let scratch = Scratch()

    @Test(
        "Types that Parquet cannot hold are not copied",
        arguments: ["categories.arrow", "frames.arrow", "runs.arrow"])
    func unwritable(file: String) throws {
        #expect(try !RowCopy.haveSameSchema([Fixture.path(file)]))
    }

    @Test("A copy reads as its source does", arguments: ["types.parquet", "types.arrow", "unmarked-text.parquet"])
    func alike(file: String) throws {
        let source = Fixture.path(file)
        let path = scratch.path + "/copy.parquet"
        #expect(try RowCopy.haveSameSchema([source]))
        let read = try TableReader.read(source)
        try RowCopy.write([.init(path: source, rows: [0, read.rowCount - 1])], to: path)
        let copy = try TableReader.read(path)
        #expect(copy.names == read.names)
        for column in read.columns {
            let texts = read.texts(column.name)
            #expect(copy.texts(column.name) == (texts.isEmpty ? [] : [texts[0], texts[texts.count - 1]]))
        }
    }
}
