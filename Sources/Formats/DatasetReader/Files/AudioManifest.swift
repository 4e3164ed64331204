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
        guard lines.first?.contains("|") == true else { return nil }
        var columns = [UTF8Column(), UTF8Column(), UTF8Column(), UTF8Column()]
        let folder = String(path.dropLast("metadata.csv".count))
        var hasNormalised = false
        for (index, line) in lines.enumerated() where !line.isEmpty {
            let fields = line.split(separator: "|", omittingEmptySubsequences: false)
            guard (2...3).contains(fields.count), !fields[0].isEmpty else {
                throw DatasetError(
                    "ragged", path,
                    "line \(index + 1): \(fields.count) field\(plural: fields.count) instead of an id, a text "
                        + "and its normalised form, separated by |")
            }
            hasNormalised = hasNormalised || fields.count == 3
            columns[0].append(fields[0].utf8)
            columns[1].append(fields[1].utf8)
            columns[2].append((fields.count == 3 ? fields[2] : fields[1]).utf8)
            let names = ["wav", "flac"].map { "wavs/\(fields[0]).\($0)" }
            columns[3].append((names.first { FilePattern.exists(folder + $0) } ?? names[0]).utf8)
        }
        let names = ["id", "text", "normalised_text", "audio"]
        let kept = names.indices.filter { $0 != 2 || hasNormalised }
        return Table(columns: kept.map { Column(name: names[$0], storage: .utf8(columns[$0])) })
    }
}
