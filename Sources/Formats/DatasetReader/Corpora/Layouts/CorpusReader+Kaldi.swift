internal import QuorumCore

/// Kaldi data directories, and LibriSpeech, whose transcripts have the form of Kaldi's `text`.
extension CorpusReader {
    private typealias Entry = (row: Int, key: String, value: String)

    /// The tables that give a field of each utterance.
    private static let utteranceTables = ["text": "text", "utt2spk": "speaker", "utt2lang": "language"]
    /// These follow from the other tables and the recordings.
    private static let derivedTables = ["spk2utt", "utt2dur", "reco2dur", "utt2num_frames"]

    func readKaldi(_ members: [String]) throws {
        for member in members where MemberPath.name(of: member) == "wav.scp" {
            guard !set.isSingleFile else {
                throw set.corpusError(
                    "invalid", in: member, "it is a part of a Kaldi data directory; import its folder")
            }
            use(member, as: .kaldi)
            try readDataDirectory(MemberPath.folder(of: member))
        }
    }

    func readLibriSpeech(_ members: [String]) throws {
        for member in members where member.hasSuffix(".trans.txt") {
            use(member, as: .librispeech)
            for (row, id, text) in try entries(of: member) {
                let speaker = String(id.prefix { $0 != "-" })
                let record: Record = ["id": .string(id), "text": .string(text), "speaker": .string(speaker)]
                add(record, row: row, of: member, content: .named(id + ".flac"))
            }
        }
    }

    private func readDataDirectory(_ folder: String) throws {
        usedMembers.formUnion(Self.derivedTables.map { folder + $0 })
        let (scp, segments) = (folder + "wav.scp", folder + "segments")
        var records: [String: Record] = [:]
        for (table, field) in Self.utteranceTables {
            for entry in try entries(of: folder + table) {
                records[entry.key, default: [:]][field] = .string(entry.value)
            }
        }
        let genders = Dictionary(try entries(of: folder + "spk2gender").map { ($0.key, $0.value) }) { $1 }
        let sources = try entries(of: scp)
        let recordings = Dictionary(sources.map { ($0.key, $0.value) }) { $1 }
        let manifest = set.contains(segments) ? segments : scp
        var utterances: Set<String> = []
        for (row, id, value) in manifest == scp ? sources : try entries(of: segments) {
            utterances.insert(id)
            var (source, part): (String?, Clip.Part?) = (value, nil)
            if manifest == segments {
                let fields = value.split(whereSeparator: \.isWhitespace).map(String.init)
                guard (3...4).contains(fields.count), let start = Double(fields[1]), let end = Double(fields[2]) else {
                    throw set.corpusError(
                        "invalid", in: segments, row: row, "it is not UTTERANCE RECORDING START END; correct the line")
                }
                source = recordings[fields[0]]
                let channel = fields.dropFirst(3).first.flatMap { UInt8($0) }.map(Int.init)
                part = Clip.Part(start: start, end: end == -1 ? nil : end, channel: channel)
            }
            guard var file = source, !file.isEmpty else {
                leaveOut(row: row, of: manifest, "wav.scp does not name its recording")
                continue
            }
            if file.hasSuffix("|") {
                guard let command = AudioCommand(file) else {
                    leaveOut(row: row, of: manifest, AudioCommand.refusal)
                    continue
                }
                file = command.file
                if let channel = command.channel {
                    part = Clip.Part(start: part?.start ?? 0, end: part?.end, channel: channel)
                }
            }
            var record = records[id] ?? [:]
            record["id"] = .string(id)
            record["gender"] = record["speaker"]?.text.flatMap { genders[$0] }.map(JSONTree.string)
            add(record, row: row, of: manifest, content: .named(file), part: part)
        }
        for entry in try entries(of: folder + "text") where !utterances.contains(entry.key) {
            leaveOut(row: entry.row, of: folder + "text", "its utterance is not in \(MemberPath.name(of: manifest))")
        }
    }

    /// The lines of a table as a key and the rest. There are none if the member is missing.
    private func entries(of member: String) throws(CorpusError) -> [Entry] {
        guard set.contains(member) else { return [] }
        usedMembers.insert(member)
        var keys: Set<Substring> = []
        var entries: [Entry] = []
        for (row, line) in try lines(of: member).enumerated() {
            let line = line.drop(while: \.isWhitespace)
            let key = line.prefix { !$0.isWhitespace }
            guard !key.isEmpty else { continue }
            guard keys.insert(key).inserted else {
                throw set.corpusError(
                    "invalid", in: member, row: row, "\"\(key.prefix(100))\" is listed twice; keep one line")
            }
            entries.append((row, String(key), line[key.endIndex...].withoutOuterSpace))
        }
        return entries
    }
}

extension StringProtocol {
    var withoutOuterSpace: String {
        let rest = drop(while: \.isWhitespace)
        return rest.lastIndex { !$0.isWhitespace }.map { String(rest[...$0]) } ?? ""
    }
}
