internal import QuorumCore
internal import ServiceRecords

/// Lhotse Shar: each shard is a file of cuts and one tar file per binary field, all in the same order.
///
/// Features are a custom array rather than Lhotse's `features`, which must be time-major and as long as the cut.
struct LhotseSharFormat: DatasetFormat {
    static let info = FormatInfo(
        name: "lhotse-shar", aliases: ["lhotse"], title: "Lhotse Shar",
        summary: "train/cuts.000000.jsonl.gz and train/recording.000000.tar, for lhotse.CutSet.from_shar.",
        media: [.audio], storesFeatures: true)

    static let overhead = TarFile.endLength

    private let context: ExportContext
    /// The fields that Lhotse defines for a supervision.
    fileprivate let standardColumns: [ExportColumn]
    /// The fields in a supervision's `custom`.
    fileprivate let customColumns: [ExportColumn]

    init(_ context: ExportContext) {
        let speaker = ExportColumn("speaker", .string, "the speaker") { .string($0.example.speaker) }
        let language = ExportColumn("language", .string, "the source's language") { ColumnValue($0.example.language) }
        let standard = ["id", "text"].compactMap { context.schema[$0] } + [speaker, language]
        let standardNames = Set(standard.map(\.name))
        self.context = context
        standardColumns = standard
        // A supervision's own `start` and `end` are relative to its cut, and would hide custom fields of those names.
        customColumns = context.schema.jsonColumns.filter { !standardNames.contains($0.name) }.map {
            ["start", "end"].contains($0.name) ? $0.renamed("source_\($0.name)") : $0
        }
    }

    static func footprint(of example: Example, mediaSize: Int64, extraSize: Int64, kind: TaskKind) -> Int64 {
        // A recording's manifest fits in one tar block.
        TarFile.footprint(of: mediaSize) + TarFile.footprint(of: 1)
    }

    var layout: FormatLayout {
        let hasSegments = context.project.kind == .segments
        let supervisions = hasSegments ? "with a supervision per segment and" : "whose supervision has"
        var layout = FormatLayout(
            mediaType: "application/x-tar", columns: (hasSegments ? [] : standardColumns) + customColumns,
            files: [
                ("SPLIT/cuts.N.jsonl.gz", "one cut per example, \(supervisions) the columns below"),
                ("SPLIT/recording.N.tar", "the recordings, as mono FLAC"),
            ],
            usage: """
                from lhotse import CutSet

                cuts = CutSet.from_shar(in_dir="PATH/TO/THIS/FOLDER/\(context.firstSplit.rawValue)")
                """)
        if let features = context.schema.featureColumn {
            layout.files.append(("SPLIT/\(features.name).N.tar", features.meaning))
            layout.notes.append("`cut.load_\(features.name)()` returns a cut's features.")
        }
        return layout
    }

    func path(of shard: PlannedShard) -> String { path(of: shard, field: "recording") }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let recordings = TarFile(try folder.create(path(of: shard)))
        let cuts = try GzipFile(try folder.create(path(of: shard, field: "cuts", suffix: "jsonl.gz")))
        var arrays: SharWriter.ArrayField?
        if let name = context.schema.featureColumn?.name {
            arrays = (name, TarFile(try folder.create(path(of: shard, field: name))))
        }
        return SharWriter(format: self, cuts: cuts, recordings: recordings, arrays: arrays)
    }

    private func path(of shard: PlannedShard, field: String, suffix: String = "tar") -> String {
        "\(shard.split.rawValue)/\(field).\(shard.index.zeroPadded(to: 6)).\(suffix)"
    }
}

private final class SharWriter: ShardWriter {
    typealias ArrayField = (name: String, tar: TarFile)

    private let format: LhotseSharFormat
    private let cuts: GzipFile
    private let recordings: TarFile
    private let arrays: ArrayField?

    init(format: LhotseSharFormat, cuts: GzipFile, recordings: TarFile, arrays: ArrayField?) {
        self.format = format
        self.cuts = cuts
        self.recordings = recordings
        self.arrays = arrays
    }

    func write(_ record: ExportRecord) throws(ExportError) {
        let id = record.example.key
        let (media, span) = try record.recording()
        try recordings.append(name: record.audioFileName, media.bytes)
        try recordings.append(name: "\(id).json", Array(manifest(of: span, id: id).utf8))
        if let arrays, let features = record.features {
            try arrays.tar.append(name: "\(id).npy", features.npy)
            try arrays.tar.append(name: "\(id).json", Array(manifest(of: features).utf8))
        }
        try cuts.write(Array((cut(of: record, span: span) + "\n").utf8))
    }

    func finish() throws(ExportError) {
        try recordings.finish()
        try arrays?.tar.finish()
        try cuts.finish()
    }

    private func cut(of record: ExportRecord, span: AudioSpan) -> String {
        let id = record.example.key
        let extent = JSONBuilder.members { json in
            json.member("start", 0.0)
            json.member("duration", span.duration)
            json.member("channel", 0)
        }
        let segments = record.example.segments
        let whole = JSONBuilder.object { json in
            json.members(of: record, columns: format.standardColumns)
            json.member("recording_id", id)
            json.members(json: extent)
            json.object("custom") { $0.members(of: record, columns: format.customColumns) }
        }
        let supervisions = segments?.map { supervision(of: $0, in: id) } ?? [whole]
        let custom = JSONBuilder.members { json in
            if segments != nil { json.members(of: record, columns: format.customColumns) }
            if let arrays, let features = record.features { json.member(arrays.name, json: manifest(of: features)) }
        }
        return JSONBuilder.object { json in
            json.member("id", id)
            json.members(json: extent)
            json.member("supervisions", json: "[\(supervisions.joined(separator: ","))]")
            json.member("recording", json: manifest(of: span, id: id))
            if !custom.isEmpty { json.member("custom", json: "{\(custom)}") }
            json.member("type", "MonoCut")
        }
    }

    private func supervision(of segment: Example, in recording: String) -> String {
        let (isLabeled, hasWords) = (segment.utterance?.isLabeled == true, !segment.answer.isEmpty)
        return JSONBuilder.object { json in
            json.member("id", segment.key)
            json.member("recording_id", recording)
            json.member("start", segment.utterance?.start ?? 0)
            json.member("duration", segment.audio?.duration ?? 0)
            json.member("channel", 0)
            json.member("language", segment.language)
            if hasWords { json.member("text", segment.answer) }
            if hasWords || !isLabeled { json.member("speaker", segment.speaker) }
            if isLabeled { json.object("custom") { $0.member("label", segment.trackName) } }
        }
    }

    private func manifest(of span: AudioSpan, id: String) -> String {
        JSONBuilder.object { json in
            json.member("id", id)
            json.member("sources", json: #"[{"type":"shar","channels":[0],"source":""}]"#)
            json.member("sampling_rate", span.sampleRate)
            json.member("num_samples", span.endSample - span.startSample)
            json.member("duration", span.duration)
            json.member("channel_ids", json: "[0]")
        }
    }

    private func manifest(of features: FeatureArray) -> String {
        JSONBuilder.object { json in
            json.members(json: #""storage_type":"shar","storage_path":"","storage_key":"""#)
            json.array("shape") { json in
                for length in features.shape { json.number(length) }
            }
        }
    }
}
