internal import QuorumCore
internal import ServiceRecords

extension Chunk: RowRecord {
    /// Columns of `chunk c`.
    static let columns: ColumnList = "c.id, c.source, c.ordinal, \(ChunkContent.columns)"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), source: row.next(), ordinal: row.next(), content: row.next())
    }
}

extension ChunkContent: RowRecord {
    /// Columns of `chunk c`. A unit is a byte of text or a sample of audio.
    static let columns: ColumnList =
        "c.first_unit, c.end_unit, c.text, c.metadata, \(TextPair.columns), \(audioColumns)"
    private static let audioColumns: ColumnList = """
        c.sample_rate, c.start_time, c.end_time, c.cut, c.confidence, c.media_key, c.peak_dbfs, c.rms_dbfs, \
        c.channel, c.speaker, c.media_sha256
        """

    init(row: inout Row) throws(StoreError) {
        let start: Int64 = try row.next()
        let end: Int64 = try row.next()
        let (text, metadata) = try (row.next(String?.self), row.next(String?.self))
        if let text {
            self = try .text(
                TextSpan(startByte: start, endByte: end, text: text, pair: row.next(), metadata: metadata))
            row.skip(Self.audioColumns.count)
        } else {
            row.skip(TextPair.columns.count)
            var span = try AudioSpan(
                sampleRate: row.next(), startSample: start, endSample: end, start: row.next(), end: row.next(),
                cut: row.next(), confidence: row.next(), mediaKey: row.next(), peakDBFS: row.next(),
                rmsDBFS: row.next(), channel: row.next(), speaker: row.next(), metadata: metadata)
            span.sha256 = try row.next()
            self = .audio(span)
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
