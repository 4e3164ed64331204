internal import Glibc
internal import QuorumCore

/// Mosaic Data Shards, with one folder and one `index.json` per split.
struct MDSFormat: DatasetFormat {
    private static let defaultShardSize: Int64 = 64 << 20

    // MDS has no nulls, which a text would need in the audio column.
    static let info = FormatInfo(
        name: "mds", title: "Mosaic MDS", summary: "train/shard.00000.mds and so on, for streaming.StreamingDataset.",
        mixesMedia: false, storesFeatures: true, sharding: .bySize(default: defaultShardSize), forms: .whole)

    private let context: ExportContext
    /// Sorted by name, which is their order in a sample.
    private let columns: [MDSColumn]

    init(_ context: ExportContext) {
        self.context = context
        let nullable = context.schema.nullable.union(["metadata"])
        columns = context.schema.columns.sorted { $0.name < $1.name }.map {
            MDSColumn($0, isNullable: nullable.contains($0.name))
        }
    }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "application/octet-stream", columns: context.schema.columns,
            usage: """
                from streaming import StreamingDataset

                data = StreamingDataset(local="PATH/TO/THIS/FOLDER", \
                split="\(context.firstSplit.rawValue)", shuffle=True, batch_size=16)
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue)/shard.\(shard.index.zeroPadded(to: 5)).mds" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        try MDSWriter(
            path: path(of: shard), in: folder, rows: shard.rows, columns: columns,
            configuration: JSONBuilder.object(appendConfiguration))
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        for split in context.survey.nonEmptySplits {
            try folder.writeJSON(to: "\(split.rawValue)/index.json") { json in
                json.array("shards") { json in
                    for shard in shards where shard.split == split { json.object { appendEntry(of: shard, to: &$0) } }
                }
                json.member("version", 2)
            }
        }
    }

    private func appendConfiguration(to json: inout JSONBuilder) {
        json.array("column_encodings") { json in for column in columns { json.string(column.encoding) } }
        json.array("column_names") { json in for column in columns { json.string(column.source.name) } }
        json.array("column_sizes") { json in for column in columns { json.value(ColumnValue(column.fixedSize)) } }
        json.member("compression", json: "null")
        json.member("format", "mds")
        json.array("hashes") { $0.string("sha256") }
        // The reader rejects a limit beyond its 32-bit offsets.
        json.member("size_limit", Int(UInt32(clamping: context.options.shardSize ?? Self.defaultShardSize)))
        json.member("version", 2)
    }

    private func appendEntry(of shard: Manifest.Shard, to json: inout JSONBuilder) {
        appendConfiguration(to: &json)
        json.object("raw_data") { json in
            json.member("basename", shard.baseName)
            json.member("bytes", shard.bytes)
            json.object("hashes") { $0.member("sha256", shard.sha256) }
        }
        json.member("samples", shard.rows)
        json.member("zip_data", json: "null")
    }
}

/// A column and its MDS encoding. Nested and nullable values are JSON, which the reader decodes.
private struct MDSColumn {
    let source: ExportColumn
    let encoding: String
    /// The size of every value in bytes; nil if it varies.
    let fixedSize: Int?

    init(_ column: ExportColumn, isNullable: Bool) {
        source = column
        (encoding, fixedSize) = isNullable ? ("json", nil) : Self.encoding(of: column.type)
    }

    private static func encoding(of type: ColumnType) -> (String, Int?) {
        switch type {
        case .string: ("str", nil)
        case .int64: ("int", 8)
        case .float64: ("float64", 8)
        case .bool, .list, .structure, .json: ("json", nil)
        case .audio, .image: ("bytes", nil)
        case .tensor(let dtype, _): ("ndarray:\(dtype.rawValue)", nil)
        }
    }

    func encode(_ record: ExportRecord) -> [UInt8] {
        let value = source.value(of: record)
        guard encoding != "json" else { return Self.json(value) }
        switch value {
        case .string(let text): return Array(text.utf8)
        case .int64(let number): return littleEndianBytes([number])
        case .float64(let number): return littleEndianBytes([number.bitPattern])
        case .file(let bytes, _): return bytes
        case .tensor(let array):
            // The first byte holds the number of dimensions, and in its low bits the code for 32-bit lengths.
            var bytes = [UInt8(array.shape.count << 2 | 2)]
            bytes += littleEndianBytes(array.shape.map { UInt32($0) })
            return bytes + array.bytes
        case .null, .bool, .list, .structure, .json: return Self.json(value)
        }
    }

    private static func json(_ value: ColumnValue) -> [UInt8] {
        var json = JSONBuilder()
        json.value(value)
        return json.bytes
    }
}

/// Writes the sample count, the samples' offsets, the configuration and the samples.
///
/// The offsets are known only at the end, so the samples wait in a temporary file instead of in memory.
private final class MDSWriter: ShardWriter {
    private let path: String
    private let file: HashingWriter
    private let samples: HashingWriter
    private let columns: [MDSColumn]
    private let configuration: String
    /// Where each sample starts in the shard, and where the last one ends.
    private var offsets: [UInt32]

    init(
        path: String, in folder: OutputFolder, rows: Int, columns: [MDSColumn], configuration: String
    ) throws(ExportError) {
        self.path = path
        self.columns = columns
        self.configuration = configuration
        offsets = [UInt32(clamping: MemoryLayout<UInt32>.size * (rows + 2) + configuration.utf8.count)]
        file = try folder.create(path)
        samples = try HashingWriter(creating: file.path + ".samples")
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let values = columns.map { $0.encode(record) }
        let sizes = zip(columns, values).filter { $0.0.fixedSize == nil }.map { UInt32(clamping: $0.1.count) }
        try samples.write(littleEndianBytes(sizes))
        for value in values { try samples.write(value) }
        guard let end = UInt32(exactly: Int64(offsets[0]) + samples.count) else {
            throw ExportError(
                .invalidSettings, path, "an MDS shard cannot exceed 4 GiB", remedy: "choose a smaller shard size")
        }
        offsets.append(end)
    }

    func finish() throws(ExportError) {
        try samples.finish()
        try file.write(littleEndianBytes([UInt32(offsets.count - 1)] + offsets))
        try file.write(configuration)
        try readBlocks(of: samples.path) { (block) throws(ExportError) in try file.write(block) }
        try file.finish()
        guard unlink(samples.path) == 0 else { throw .unwritable(samples.path, "remove the file") }
    }
}

private func littleEndianBytes(_ numbers: [some FixedWidthInteger]) -> [UInt8] {
    numbers.map { $0.littleEndian }.withUnsafeBytes { Array($0) }
}
