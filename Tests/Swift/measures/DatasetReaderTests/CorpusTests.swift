import DatasetReader
import Foundation
import TableIO
import Tar
import Testing

/// `test_corpus_parity.py` asks the same of `measure`, `mapreduce` and `import`.
@Suite("Corpora")
struct CorpusTests {
    private struct Utterance {
        let id: String
        let split: String
        let speaker: String
        let text: String
        let label: String
    }

    private let folder = Folder()
    private let splits = ["train", "test"]
    private let utterances = [
        Utterance(id: "ann-1-0", split: "train", speaker: "ann", text: "Yes she said.", label: "owl"),
        Utterance(id: "ann-1-1", split: "train", speaker: "ann", text: "Not today.", label: "owl"),
        Utterance(id: "bob-1-0", split: "train", speaker: "bob", text: "It is déjà vu.", label: "wren"),
        Utterance(id: "cyd-1-0", split: "train", speaker: "cyd", text: "The kettle is on.", label: "wren"),
        Utterance(id: "bob-2-0", split: "test", speaker: "bob", text: "Where is the station?", label: "owl"),
        Utterance(id: "dee-2-0", split: "test", speaker: "dee", text: "Turn left here.", label: "wren"),
    ]

    @Test("Every layout gives the same rows, speakers and splits", arguments: Corpus.Layout.allCases)
    func rows(layout: Corpus.Layout) throws {
        try write(layout)
        let data = try DatasetFiles.load(folder.path)
        try #require(data.splits.map(\.name) == splits)
        for (index, split) in splits.enumerated() {
            let expected = utterances.filter { $0.split == split }
            if let column = [Corpus.Layout.classFolders: "label", .events: "event_label"][layout] {
                #expect(data.cells(column, split: index) == expected.map(\.label))
                continue
            }
            let text = try #require(data.roles.text)
            let speaker = try #require(data.roles.groups.first)
            #expect(data.cells(text.column, split: index) == expected.map(\.text))
            #expect(data.cells(speaker.column, split: index) == expected.map(\.speaker))
        }
    }

    /// The switch has no default, so that a new layout needs an example.
    private func write(_ layout: Corpus.Layout) throws {
        switch layout {
        case .nemo:
            writeNeMo()
        case .quorum:
            writeNeMo()
            folder.file(
                "manifest.json",
                """
                {"schema": "quorum.export/1", "format": "nemo", "project": {"kind": "transcription"}, "shards": [
                 {"path": "train_manifest.json", "split": "train", "rows": 4},
                 {"path": "test_manifest.json", "split": "test", "rows": 2}]}
                """)
        case .kaldi:
            recordings { "audio/\($0.id).wav" }
            lists { ("\($0.split)/wav.scp", "\($0.id) audio/\($0.id).wav") }
            lists { ("\($0.split)/text", "\($0.id) \($0.text)") }
            lists { ("\($0.split)/utt2spk", "\($0.id) \($0.speaker)") }
        case .lhotse:
            recordings { "audio/\($0.id).wav" }
            lists { ("cuts_\($0.split).jsonl", lhotseCut($0)) }
        case .librispeech:
            recordings { "\($0.split)/\($0.speaker)/\($0.id).flac" }
            lists { ("\($0.split)/\($0.speaker)/\($0.id.dropLast(2)).trans.txt", "\($0.id) \($0.text)") }
        case .ljspeech:
            recordings { "\($0.split)/wavs/\($0.id).wav" }
            lists { ("\($0.split)/metadata.csv", "\($0.id)|\($0.speaker)|\($0.text)") }
        case .audiofolder:
            recordings { "\($0.split)/\($0.id).wav" }
            lists(header: "file_name,transcription,speaker\n") {
                ("\($0.split)/metadata.csv", "\($0.id).wav,\($0.text),\($0.speaker)")
            }
        case .list:
            recordings { "\($0.split)/\($0.id).wav" }
            lists { ("\($0.split)/line_index.tsv", "\($0.id)\t\($0.speaker)\t\($0.text)") }
        case .commonVoice:
            recordings { "clips/\($0.id).wav" }
            lists(header: "client_id\tpath\tsentence\n") {
                ("\($0.split).tsv", "\($0.speaker)\t\($0.id).wav\t\($0.text)")
            }
        case .textPairs:
            recordings { "\($0.split)/\($0.speaker)/\($0.id).wav" }
            lists { ("\($0.split)/\($0.speaker)/\($0.id).lab", $0.text) }
        case .classFolders:
            recordings { "\($0.split)/\($0.label)/\($0.id).wav" }
        case .events:
            recordings { "audio/\($0.id).wav" }
            lists(header: "filename\tonset\toffset\tevent_label\n") {
                ("\($0.split).tsv", "\($0.id).wav\t0\t1\t\($0.label)")
            }
        case .webdataset:
            for split in splits { try writeShard(of: split) }
        case .embedded:
            for split in splits { try writeParquet(of: split) }
        }
    }

    private func recordings(at path: (Utterance) -> String) {
        for utterance in utterances { folder.file(path(utterance), "RIFF") }
    }

    /// Writes a line for each utterance.
    private func lists(header: String = "", _ entry: (Utterance) -> (file: String, line: String)) {
        for (file, entries) in Dictionary(grouping: utterances.map(entry), by: \.file) {
            folder.file(file, header + entries.map { $0.line + "\n" }.joined())
        }
    }

    private func fields(_ utterance: Utterance) -> String {
        #""text": "\#(utterance.text)", "speaker": "\#(utterance.speaker)""#
    }

    private func writeNeMo() {
        recordings { "audio/\($0.id).wav" }
        lists { ("\($0.split)_manifest.json", #"{"audio_filepath": "audio/\#($0.id).wav", \#(fields($0))}"#) }
    }

    private func lhotseCut(_ utterance: Utterance) -> String {
        let id = utterance.id
        return """
            {"id": "\(id)", "type": "MonoCut", "start": 0, "duration": 1, "channel": 0, \
            "recording": {"id": "\(id)", "sampling_rate": 8000, "duration": 1, \
            "sources": [{"type": "file", "channels": [0], "source": "audio/\(id).wav"}]}, \
            "supervisions": [{"id": "\(id)", "recording_id": "\(id)", "start": 0, "duration": 1, \(fields(utterance))}]}
            """
    }

    private func writeShard(of split: String) throws {
        var bytes: [UInt8] = []
        for utterance in utterances where utterance.split == split {
            for (ending, content) in [("wav", "RIFF"), ("json", "{\(fields(utterance))}")] {
                let member = TarEncoder.member(name: "\(utterance.id).\(ending)", content: Array(content.utf8))
                bytes += try #require(member).joined()
            }
        }
        try Data(bytes + TarEncoder.endOfArchive).write(to: URL(filePath: "\(folder.path)/\(split)-000.tar"))
    }

    private func writeParquet(of split: String) throws {
        let rows = utterances.filter { $0.split == split }
        let schema = [
            ParquetField(name: "audio", type: .audio), ParquetField(name: "sentence", type: .utf8),
            ParquetField(name: "speaker_id", type: .utf8),
        ]
        let writer = try ParquetWriter(path: "\(folder.path)/\(split).parquet", schema: schema, metadata: [:])
        try writer.write(
            Table(columns: [
                Column(name: "audio.bytes", storage: .binary(UTF8Column(rows.map { "RIFF\($0.id)" }))),
                Column(name: "audio.path", strings: rows.map { "\($0.id).wav" }),
                Column(name: "sentence", strings: rows.map(\.text)),
                Column(name: "speaker_id", strings: rows.map(\.speaker)),
            ]))
        try writer.close()
    }
}
