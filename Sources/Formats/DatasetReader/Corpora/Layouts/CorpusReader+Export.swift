internal import Foundation
internal import QuorumCore
internal import TableIO

/// Quorum's own exports of recordings. Only their shards are read, each by the layout that it imitates.
extension CorpusReader {
    /// The formats whose shard is one of several files in its folder that make up the examples.
    private static let folderFormats = ["kaldi", "nemo-tarred", "lhotse-shar"]

    /// The formats that list segments, without the rest of their form.
    private static let timedFormats = ["rttm", "audioset", "lhotse-shar", "textgrid", "eaf", "srt", "webvtt"]

    /// Leaves `layout` nil if the export has no recordings.
    ///
    /// - Parameter prefix: The export's folder within the set.
    func read(_ export: ExportFolder, at prefix: String) throws {
        guard projectForm?.soleMedium != .text, export.kind.medium != .text else { return }
        guard export.kind != .segments || !Self.timedFormats.contains(export.format) else {
            throw CorpusError(
                "not_supported", set.origin,
                "this \(export.format) export holds only a part of its tasks; export the version as parquet or jsonl")
        }
        layout = .quorum
        try readLanguages(prefix + "lineage.jsonl")
        let byContainer = Dictionary(grouping: set.members) { member in
            member.firstRange(of: ".tar/").map { String(member[..<$0.upperBound].dropLast()) } ?? member
        }
        var folders: Set<String> = []
        for shard in export.shards {
            let (path, folder) = (prefix + shard.path, MemberPath.folder(of: prefix + shard.path))
            guard let members = byContainer[path] else {
                throw set.corpusError("missing_file", in: path, "the export lacks this file; copy it again")
            }
            fixedSplit = shard.split.rawValue
            if export.format == "mds" {
                try readMDS(path)
            } else if export.format == "webdataset" {
                try readSamples(among: members)
            } else if !Self.folderFormats.contains(export.format) {
                try readTables(members)
            } else if folders.insert(folder).inserted {
                try readManifests(among: set.members.filter { MemberPath.folder(of: $0) == folder })
            }
        }
        let hasRecordings = clips.contains { if case .text = $0.content { false } else { true } }
        guard hasRecordings else {
            layout = nil
            guard export.kind.medium == .audio || ["srt", "webvtt", "textgrid", "eaf"].contains(export.format) else {
                return
            }
            throw CorpusError(
                "not_supported", set.origin,
                "this \(export.format) export holds no recordings; export the version as parquet, jsonl or nemo")
        }
        let missing = export.shards.reduce(0) { $0 &+ $1.rows } &- account.records
        if missing > 0 {
            account.leftOut.notes.append("\(missing) examples left out: the export holds no recording of them")
        }
        // The rest describes or repeats the examples.
        usedMembers.formUnion(set.members)
    }

    private func readLanguages(_ lineage: String) throws {
        guard set.contains(lineage) else { return }
        for line in try lines(of: lineage) {
            guard let example = JSONTree(String(line)), let id = example["id"]?.text else { continue }
            languages[id] = example["source"]?["language"]?.text
        }
    }

    /// Reads a shard of Mosaic's MDS format: the number of samples, their offsets, the columns as JSON, and the samples.
    private func readMDS(_ member: String) throws {
        let data = try Data(contentsOf: URL(filePath: set.path(of: member)), options: .alwaysMapped)
        let damaged = set.corpusError("malformed", in: member, "the shard is damaged; copy it again")
        func bytes(_ start: Int, _ count: Int) throws -> [UInt8] {
            guard start >= 0, count >= 0, count <= data.count - start else { throw damaged }
            return Array(data[start..<start + count])
        }
        func number(_ bytes: [UInt8]) -> UInt64 { bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) } }
        func word(at start: Int) throws -> Int { Int(number(try bytes(start, 4))) }

        let count = try word(at: 0)
        let header = 4 * (count + 2)
        let configuration = JSONTree(String(decoding: try bytes(header, word(at: 4) - header), as: UTF8.self))
        guard let names = configuration?["column_names"]?.elements,
            let sizes = configuration?["column_sizes"]?.elements,
            let encodings = configuration?["column_encodings"]?.elements, sizes.count == names.count,
            encodings.count == names.count
        else { throw damaged }
        set.allowContent(of: member)
        for row in 0..<count {
            var sizeOffset = try word(at: 4 + 4 * row)
            var offset = sizeOffset + 4 * sizes.count { $0.integer == nil }
            var (record, audio): (Record, [UInt8]?) = ([:], nil)
            for column in names.indices {
                let value = try bytes(offset, sizes[column].integer ?? word(at: sizeOffset))
                if sizes[column].integer == nil { sizeOffset += 4 }
                offset += value.count
                let name = names[column].text ?? ""
                switch encodings[column].text {
                case "bytes": audio = value
                case "str": record[name] = .string(String(decoding: value, as: UTF8.self))
                case "json": record[name] = JSONTree(String(decoding: value, as: UTF8.self))
                case "int": record[name] = .number(String(Int64(bitPattern: number(value))))
                case "float64": record[name] = JSONTree(String(Double(bitPattern: number(value))))
                default: continue
                }
            }
            guard let audio else { return }
            let content = try embedded(audio[...], named: record["id"]?.nonEmptyCell, row: row, of: member)
            add(record, row: row, of: member, content: content)
        }
    }
}
