internal import QuorumCore

extension Chunk: RowRecord {
    /// Columns of `chunk c`.
    static let columns: ColumnList = "c.id, c.source, c.ordinal, \(ChunkContent.columns)"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), source: row.next(), ordinal: row.next(), content: row.next())
    }
}

extension ChunkContent: RowRecord {
    /// Columns of `chunk c`. A unit is a byte of text or a sample of audio.
    static let columns: ColumnList = "c.first_unit, c.end_unit, c.text, \(textColumns), \(audioColumns)"
    private static let textColumns: ColumnList = "\(TextPair.columns), c.metadata"
    private static let audioColumns: ColumnList =
        "c.sample_rate, c.start_time, c.end_time, c.cut, c.confidence, c.media_key, c.peak_dbfs, c.rms_dbfs"

    init(row: inout Row) throws(StoreError) {
        let start: Int64 = try row.next()
        let end: Int64 = try row.next()
        if let text = try row.next(String?.self) {
            self = try .text(
                TextSpan(startByte: start, endByte: end, text: text, pair: row.next(), metadata: row.next()))
            row.skip(Self.audioColumns.count)
        } else {
            row.skip(Self.textColumns.count)
            self = try .audio(
                AudioSpan(
                    sampleRate: row.next(), startSample: start, endSample: end, start: row.next(), end: row.next(),
                    cut: row.next(), confidence: row.next(), mediaKey: row.next(), peakDBFS: row.next(),
                    rmsDBFS: row.next()))
        }
    }
}

extension TextPair: RowRecord {
    /// Columns of `chunk c`.
    static let columns: ColumnList = "c.option_a, c.option_b"

    init(row: inout Row) throws(StoreError) {
        try self.init(a: row.next(), b: row.next())
    }
}
