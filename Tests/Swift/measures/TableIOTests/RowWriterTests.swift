import Testing

@testable import TableIO

@Suite("Writing rows to a sink")
struct RowWriterTests {
    private struct DiskFull: Error {}

    private let scratch = Scratch()

    @Test("Values and nulls keep their rows across batches", arguments: ["x.parquet", "x.arrow"])
    func severalBatches(name: String) throws {
        var output: [UInt8] = []
        let writer = try RowWriter(
            name == "x.parquet" ? .parquet : .arrowStream, path: name,
            fields: [RowField("blob", .binary), RowField("text", .string)], metadata: [:]
        ) { output.append(contentsOf: $0) }
        let blob = [UInt8](repeating: 7, count: 1 << 20)
        let texts: [String?] = [nil, "a", "", "b", nil, "c", "d", "e", "f", nil, "g"]
        for text in texts {
            writer.append(binary: blob, to: writer.columns[0])
            if let text { writer.append(text, to: writer.columns[1]) } else { writer.appendNull(to: writer.columns[1]) }
            try writer.endRow()
        }
        #expect(output.count > 8 * blob.count, "The first batch is written before the end")
        try writer.finish()
        let table = try TableReader.read(scratch.file(name, output))
        #expect(table.texts("text") == texts)
    }

    @Test("The sink's error reaches the caller")
    func sinkFailure() {
        #expect(throws: DiskFull.self) {
            let writer = try RowWriter(.parquet, path: "x", fields: [RowField("n", .int64)], metadata: [:]) { _ in
                throw DiskFull()
            }
            try writer.finish()
        }
    }

    @Test("A value of the wrong type fails its row")
    func wrongType() throws {
        let writer = try RowWriter(.parquet, path: "x", fields: [RowField("n", .int64)], metadata: [:]) { _ in }
        writer.append("one", to: writer.columns[0])
        #expect(throws: TableError.self) { try writer.endRow() }
    }
}
