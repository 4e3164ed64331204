internal import QuorumCore

/// The cells of a list that has a line for each clip, and does not quote.
struct ClipList {
    /// The zero-based line, and its cells.
    typealias Row = (line: Int, cells: [String])

    private static let featureExtensions = ["npy", "npz", "pt"]

    private(set) var rows: [Row]

    /// Says which line has another number of cells than the first, or is nil if there is no such line.
    var raggedness: Message? {
        guard let first = rows.first?.cells, let row = rows.first(where: { $0.cells.count != first.count }) else {
            return nil
        }
        return Message(
            "line \(row.line + 1): \(row.cells.count) field\(plural: row.cells.count) instead of \(first.count); "
                + "remove the separator from its text, or fill in what is missing")
    }

    /// Returns the cells of the first line if they are the names of the columns.
    ///
    /// - Parameters:
    ///   - clips: The column that names the clips.
    ///   - transcript: The name that the user gave for the column of transcripts.
    func header(clips: Int, transcript: String) -> [String]? {
        guard rows.count > 1, !rows[0].cells[clips].contains(where: { $0.isNumber || $0 == "." }) else { return nil }
        return Self.isHeader(rows[0].cells, transcript: transcript) ? rows[0].cells : nil
    }

    /// Asks which of several columns holds the transcript.
    func question(aboutTranscripts candidates: [Int]) -> Message {
        let examples = candidates.map { "column_\($0 + 1) (\"\(rows[0].cells[$0].prefix(40))\")" }.joined(
            separator: ", ")
        return Message(
            "it is unclear which of the columns \(examples) holds the transcript; name it \"text\", or choose it with "
                + "\(option: .text)")
    }

    /// Returns whether cells name a transcript. A table with a source, a label or times is about tasks that exist.
    static func isHeader(_ cells: [String], transcript: String) -> Bool {
        let names = Set(cells.map(ColumnName.snakeCased))
        return !names.isDisjoint(with: RoleNames.transcripts + [ColumnName.snakeCased(transcript)])
            && names.isDisjoint(with: ["source", "label"] + RoleNames.starts)
    }

    /// Divides each line that is not blank into cells.
    static func rows(in lines: [Substring], _ cells: (Substring) -> [String]) -> [Row] {
        lines.enumerated().map { (line: $0, cells: cells($1)) }.filter { row in
            !row.cells.allSatisfy { $0.allSatisfy(\.isWhitespace) }
        }
    }

    static func cells(of line: Substring, between separator: Character) -> [String] {
        line.utf8.split(separator: separator.asciiValue ?? 0, omittingEmptySubsequences: false).map {
            String(Substring($0))
        }
    }

    static func isFeatureFile(_ path: String) -> Bool {
        featureExtensions.contains(MemberPath.fileExtension(of: path))
    }

    /// Tacotron's lists name each clip's spectrogram, such as `1.npy` or `1.wav.npy`, in place of its recording.
    static func recording(namedBy cell: String) -> String {
        guard isFeatureFile(cell) else { return cell }
        let stem = MemberPath.stem(of: cell)
        return Recording.isRecording(stem) ? stem : stem + ".wav"
    }
}

extension ClipList {
    /// Returns where LJSpeech keeps the recording of an ID, relative to its list.
    static func ljSpeechRecording(_ id: String, fileExtension: String = "wav") -> String {
        "wavs/\(id).\(fileExtension)"
    }

    /// Reads lines such as LJSpeech's `ID|text|normalised text`, whose normalised text is optional.
    init(pipeSeparated lines: [Substring]) {
        rows = Self.rows(in: lines) { Self.cells(of: $0, between: "|") }
        guard rows.contains(where: { $0.cells.count == 3 }) else { return }
        for index in rows.indices where rows[index].cells.count == 2 { rows[index].cells.append(rows[index].cells[1]) }
    }
}
