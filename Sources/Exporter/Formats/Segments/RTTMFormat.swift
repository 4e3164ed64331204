internal import QuorumCore
internal import ServiceRecords

/// NIST's speaker turns, as a corpus for pyannote. Each task is a recording, because speakers are local to it.
struct RTTMFormat: DatasetFormat {
    private typealias Table = ClipTablesWriter.Table

    static let info = FormatInfo(
        name: "rttm", title: "RTTM", summary: "train.rttm, train.uem and their recordings, for pyannote.",
        kinds: [.segments], media: [.audio], storesExtraColumns: false, sharding: .perSplit)

    private let context: ExportContext

    init(_ context: ExportContext) { self.context = context }

    var layout: FormatLayout {
        FormatLayout(
            mediaType: "text/plain", columns: [],
            files: [
                ("SPLIT.rttm", "one line per segment, in seconds of the example's recording"),
                ("SPLIT.{uem,lst}", "the extent and the ID of each recording, also of those without a segment"),
                ("audio/ID.flac", ExportSchema.recordingMeaning(sampleRate: context.survey.sampleRate)),
                ("database.yml", "the protocol for pyannote"),
                ("sources/SPLIT.{rttm,uem}", "the same segments and extents, in seconds of the source files"),
            ],
            notes: [
                "White space, `\"` and `%` in names are escaped as in a URL.",
                "In `sources/`, a recording has the name of its file without the extension. Files that share one are "
                    + "named as in the IDs of their examples.",
            ],
            usage: """
                from pyannote.database import FileFinder, registry

                registry.load_database("PATH/TO/THIS/FOLDER/database.yml")
                protocol = registry.get_protocol("Quorum.SpeakerDiarization.All", {"audio": FileFinder()})
                data = list(protocol.\(Self.subset(context.firstSplit))())
                """)
    }

    func path(of shard: PlannedShard) -> String { "\(shard.split.rawValue).rttm" }

    func makeWriter(for shard: PlannedShard, in folder: OutputFolder) throws(ExportError) -> any ShardWriter {
        let split = shard.split.rawValue
        let ofClips = Self.tables(at: split) { ("\($0.key) 1", 0) }
        let ofSources = Self.tables(at: "sources/\(split)") { clip in
            ("\(name(of: clip.source)) \((clip.audio?.channel ?? 0) + 1)", clip.bounds.start)
        }
        let list = Table(path: "\(split).lst") { clip, _ in [clip.key] }
        let index = try ClipTablesWriter(ofClips + ofSources + [list], in: folder)
        return ExampleFileWriter.recordings(index: index, folder: folder) { "audio/\($0.audioFileName)" }
    }

    func writeIndex(of shards: [Manifest.Shard], in folder: OutputFolder) throws(ExportError) {
        var text = """
            Databases:
              Quorum: audio/{uri}.flac
            Protocols:
              Quorum:
                SpeakerDiarization:
                  All:
                    scope: file\n
            """
        for split in shards.map(\.split) {
            let name = split.rawValue
            text += "        \(Self.subset(split)): "
            text += "{uri: \(name).lst, annotation: \(name).rttm, annotated: \(name).uem}\n"
        }
        try folder.write(Array(text.utf8), to: "database.yml")
    }

    /// Scorers pair recordings by name, and models call `b.wav` `b`.
    private func name(of source: Source) -> String {
        let stem = ExampleKey.stem(of: source.filename)
        return context.survey.sourceStems[stem] == 1 ? Self.escaped(stem) : ExampleKey(in: source).sourceName
    }

    private static func subset(_ split: Split) -> String { split == .validation ? "development" : split.rawValue }

    /// - Parameter place: The file and channel that hold an example, and the second at which it starts there.
    private static func tables(at stem: String, place: @escaping (Example) -> (String, Double)) -> [Table] {
        func time(_ seconds: Double) -> CueTime { max(CueTime(seconds: seconds), .zero) }
        let turns = Table(path: stem + ".rttm") { clip, segments in
            let (file, offset) = place(clip)
            return segments.compactMap { segment -> String? in
                guard let utterance = segment.utterance else { return nil }
                let start = time(offset + utterance.start)
                let length = CueTime(microseconds: time(offset + utterance.end).microseconds - start.microseconds)
                let name = escaped(segment.trackName)
                return "SPEAKER \(file) \(start.decimal) \(length.decimal) <NA> <NA> \(name) <NA> <NA>"
            }
        }
        let extents = Table(path: stem + ".uem") { clip, _ in
            let (file, offset) = place(clip)
            return ["\(file) \(time(offset).decimal) \(time(offset + (clip.audio?.duration ?? 0)).decimal)"]
        }
        return [turns, extents]
    }

    /// A name as one field. Replacing spaces with `_` could make two speakers one.
    private static func escaped(_ name: String) -> String {
        name.unicodeScalars.map { scalar -> String in
            guard scalar.properties.isWhitespace || scalar == "%" || scalar == "\"" else { return String(scalar) }
            return String(scalar).utf8.map { "%" + [$0].hexadecimal }.joined()
        }.joined()
    }
}
