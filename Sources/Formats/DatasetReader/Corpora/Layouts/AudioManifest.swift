internal import Foundation
internal import QuorumCore
package import TableIO

/// Recognises and reads the listings of audio datasets.
package enum AudioManifest {
    private static let maxFirstLineLength = 1 << 16

    /// Whether a file lists recordings: `metadata.csv` (AudioFolder, LJSpeech), `chunks.jsonl` from `quorum chunk`, or
    /// a NeMo manifest. Most are recognised by a path column in their first line.
    ///
    /// - Parameters:
    ///   - path: relative to `folder`.
    ///   - haveRecordings: whether the folder contains recordings.
    package static func isManifest(_ path: String, in folder: String, haveRecordings: Bool) throws(DatasetError) -> Bool
    {
        let name = (path.split(separator: "/").last ?? "").lowercased()
        let fullPath = folder + "/" + path
        guard !isShardOfManifest(fullPath, exists: FilePattern.exists) else { return false }
        switch name {
        case "metadata.parquet": return haveRecordings
        case "metadata.csv":
            return haveRecordings && (isLJSpeech(fullPath) || csvHeader(fullPath).contains(where: isPathColumn))
        case "metadata.jsonl", "chunks.jsonl": return haveRecordings && jsonKeys(fullPath).contains(where: isPathColumn)
        default:
            return name.contains("manifest") && TableFormat(uncompressedPath: name) == .jsonl
                && jsonKeys(fullPath).contains(where: isPathColumn)
        }
    }

    /// Returns whether a file repeats a part of the manifest of a tarred NeMo corpus.
    static func isShardOfManifest(_ path: String, exists: (String) -> Bool) -> Bool {
        let (folder, shards) = (MemberPath.folder(of: path), "sharded_manifests/")
        return folder.hasSuffix(shards) && exists(folder.dropLast(shards.count) + "tarred_audio_manifest.json")
    }

    /// Whether the first line of a table has the name of a column of recordings.
    static func namesRecordings(_ path: String) -> Bool {
        (csvHeader(path, separators: ",;\t") + jsonKeys(path)).contains(where: isPathColumn)
    }

    private static func isPathColumn(_ column: String) -> Bool {
        RoleNames.audio.contains(ColumnName.snakeCased(column))
    }

    private static func csvHeader(_ path: String, separators: String = ",") -> [String] {
        firstLine(path).split(whereSeparator: separators.contains).map {
            $0.trimmingCharacters(in: CharacterSet(charactersIn: "\" \u{FEFF}"))
        }
    }

    private static func jsonKeys(_ path: String) -> [String] {
        let object = try? JSONSerialization.jsonObject(with: Data(firstLine(path).utf8)) as? [String: Any]
        return object.map { Array($0.keys) } ?? []
    }

    private static func firstLine(_ path: String) -> String {
        guard let file = FileHandle(forReadingAtPath: path), let bytes = try? file.read(upToCount: maxFirstLineLength)
        else {
            return ""
        }
        return String(TextFile.lines(of: String(decoding: bytes, as: UTF8.self))[0])
    }

    private static func isLJSpeech(_ path: String) -> Bool {
        let parts = path.split(separator: "/", omittingEmptySubsequences: false)
        return parts.last == "metadata.csv"
            && FilePattern.isFolder((parts.dropLast() + ["wavs"]).joined(separator: "/"))
    }

    /// Reads LJSpeech's `metadata.csv`: unquoted `id|text|normalised text` without a header, with audio in
    /// `wavs/ID.wav`.
    ///
    /// - Returns: nil if the file is not in this format.
    package static func ljSpeech(_ path: String, encoding: String?) throws(DatasetError) -> Table? {
        guard isLJSpeech(path) else { return nil }
        let lines = TextFile.lines(ofAnyPlatform: try TextFile.intact(path, encoding: encoding))
        guard lines.first?.contains("|") == true, case let list = ClipList(pipeSeparated: lines), !list.rows.isEmpty
        else { return nil }
        if let problem = list.raggedness { throw DatasetError("ragged", path, problem) }
        let header = list.header(clips: 0, transcript: "text")
        let names = if let header { header } else { try columnNames(of: list, at: path) }
        let rows = list.rows.dropFirst(header == nil ? 0 : 1)
        let folder = MemberPath.folder(of: path)
        let extensions = ["wav", "flac"] + MediaFileType.recording.extensions
        let recordings = rows.map { row in
            let clip = ClipList.recording(namedBy: row.cells[0])
            guard !Recording.isRecording(clip) else { return clip }
            let names = extensions.lazy.map { ClipList.ljSpeechRecording(clip, fileExtension: $0) }
            return names.first { FilePattern.exists(folder + $0) } ?? ClipList.ljSpeechRecording(clip)
        }
        let columns = names.indices.map { index in
            Column(name: index == 0 ? "id" : names[index], storage: .utf8(UTF8Column(rows.map { $0.cells[index] })))
        }
        return Table(columns: columns + [Column(name: "audio", storage: .utf8(UTF8Column(recordings)))])
    }

    /// Returns LJSpeech's own names, unless the list has a speaker or further columns.
    private static func columnNames(of list: ClipList, at path: String) throws(DatasetError) -> [String] {
        let width = list.rows[0].cells.count
        let usual = Array(["id", "text", "normalised_text"].prefix(width))
        guard width > 2 else { return usual }
        let columns = ListColumns(list.rows.map(\.cells), clips: 0)
        let candidates = columns.transcripts
        guard candidates.count == 1 else {
            guard width > usual.count else { return usual }
            throw DatasetError("invalid", path, list.question(aboutTranscripts: candidates))
        }
        let names = columns.names(transcript: candidates[0])
        return width > usual.count || names.contains("speaker") ? names : usual
    }
}
