internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Lists with a line for each clip and usually no header: LJSpeech and its trainers, OpenSLR, FLEURS and Festvox.
extension CorpusReader {
    private typealias Row = (line: Int, cells: [String])

    private static let listExtensions =
        TableFormat.allCases.filter(\.isDelimited).flatMap(\.extensions) + ["txt", "list", "data", ""]
    private static let featureExtensions = ["npy", "npz", "pt"]
    private static let maxListColumns = 20

    /// LJSpeech's `ID|text|normalised text`, and its trainers' `PATH|text`, which may add a speaker and a language.
    func readPipeSeparated(_ member: String) throws {
        let path = set.path(of: member)
        guard ["csv", "txt", "list"].contains(MemberPath.fileExtension(of: path)) else { return }
        let first = ImportInput(path, options: settings.tables).start.drop(while: \.isNewline).prefix { !$0.isNewline }
        guard let bar = first.firstIndex(of: "|"),
            MemberPath.name(of: member).hasPrefix("metadata") || Recording.isRecording(String(first[..<bar])),
            // Trainers also keep lists of each clip's features.
            !Self.isFeatureFile(String(first))
        else { return }
        var rows = try rows(of: member) { Self.cells(of: $0, between: "|") }
        // LJSpeech's normalised text is optional.
        if rows.contains(where: { $0.cells.count == 3 }) {
            for index in rows.indices where rows[index].cells.count == 2 {
                rows[index].cells.append(rows[index].cells[1])
            }
        }
        try add(rows, of: member, clips: 0, as: .ljspeech)
    }

    private static func isFeatureFile(_ path: String) -> Bool {
        featureExtensions.contains(MemberPath.fileExtension(of: path))
    }

    /// Tacotron's lists name each clip's spectrogram, such as `1.npy` or `1.wav.npy`, in place of its recording.
    private static func recording(namedBy cell: String) -> String {
        guard isFeatureFile(cell) else { return cell }
        let stem = MemberPath.stem(of: cell)
        return Recording.isRecording(stem) ? stem : stem + ".wav"
    }

    /// Reads the files that can be told from others only because their lines name the set's recordings.
    func readLists() throws {
        guard !set.recordingStems.isEmpty, project?.form.plainKind ?? .transcription == .transcription else { return }
        let names = Set(set.recordingStems.map(MemberPath.name))
        func isClip(_ cell: String) -> Bool {
            let path = Self.recording(namedBy: cell)
            return names.contains(MemberPath.name(of: Recording.isRecording(path) ? MemberPath.stem(of: path) : path))
        }
        for member in set.members
        where Self.listExtensions.contains(MemberPath.fileExtension(of: member)) && !isClip(MemberPath.stem(of: member))
        {
            guard let rows = try? listRows(of: member), let first = rows.first?.cells, first.count > 1 else { continue }
            let clips = [0, 1].first { column in
                let found = rows.compactMap { $0.cells.dropFirst(column).first }.filter(isClip)
                return 2 * found.count > min(rows.count, names.count) && 10 * Set(found).count > 9 * found.count
            }
            guard let clips, first.count <= Self.maxListColumns else { continue }
            let columns = ListColumns(rows.map(\.cells).filter { $0.count == first.count }, clips: clips)
            let isClipRow = isClip(first[clips]) || first[clips].contains(where: \.isNumber)
            if isClipRow ? columns.transcripts.contains(where: columns.looksSpoken) : isHeader(first) {
                try add(rows, of: member, clips: clips, as: .list)
            }
        }
    }

    private func listRows(of member: String) throws -> [Row] {
        let path = set.path(of: member)
        let name = MemberPath.name(of: member).lowercased()
        let first = ImportInput(path, options: settings.tables).start.drop(while: \.isWhitespace).prefix {
            !$0.isNewline
        }
        guard !first.isEmpty else { return [] }
        if Self.festvoxCells(of: first).count == 2 { return try rows(of: member, Self.festvoxCells) }
        // These lists do not quote, and a sentence may begin with a quotation mark.
        if first.first != "\"", let separator = first.first(where: "\t|".contains) {
            return try rows(of: member) { Self.cells(of: $0, between: separator).map { Self.unquoted($0[...]) } }
        }
        if (try? TableFormat(path: member)) != nil {
            let table = try TableReader.read(path, options: settings.tables)
            let header = table.columns.map(\.name)
            return (header.allSatisfy { $0.hasPrefix("column_") } ? [] : [(0, header)])
                + (0..<table.rowCount).filter { !table.isEmpty(row: $0) }.map { row in
                    (row, table.columns.map { $0.cell(row) ?? "" })
                }
        }
        // Any note may begin with a recording's name and a space, so the file's name has to say what it holds.
        guard ["trans", "prompt", "text"].contains(where: { name.contains($0) }), !name.contains("translat") else {
            return []
        }
        return try rows(of: member) { line in
            let clip = line.prefix { $0 != " " && $0 != ":" }
            return [String(clip), String(line[clip.endIndex...].dropFirst()).trimmed]
        }
    }

    private func rows(of member: String, _ cells: (Substring) -> [String]) throws -> [Row] {
        try lines(of: member).enumerated().map { (line: $0, cells: cells($1)) }.filter { row in
            !row.cells.allSatisfy { $0.allSatisfy(\.isWhitespace) }
        }
    }

    private static func cells(of line: Substring, between separator: Character) -> [String] {
        line.utf8.split(separator: separator.asciiValue ?? 0, omittingEmptySubsequences: false).map {
            String(Substring($0))
        }
    }

    /// Reads `( arctic_a0001 "Text." )`.
    private static func festvoxCells(of line: Substring) -> [String] {
        let bare = String(line).trimmed
        guard bare.first == "(", bare.last == ")", let open = bare.firstIndex(of: "\""),
            let close = bare.lastIndex(of: "\""), open < close
        else { return [bare] }
        return [bare[..<open], bare[open..<close]].map { String($0.dropFirst()).replacing("\\\"", with: "\"").trimmed }
    }

    /// A table with a source, a label or times is about tasks that exist.
    private func isHeader(_ cells: [String]) -> Bool {
        let names = Set(cells.map(ColumnName.snakeCased))
        return !names.isDisjoint(with: RoleNames.transcripts + [ColumnName.snakeCased(settings.columns.text)])
            && names.isDisjoint(with: ["source", "label"] + RoleNames.starts)
    }

    private func add(_ rows: [Row], of member: String, clips: Int, as layout: Corpus.Layout) throws {
        guard let first = rows.first?.cells else { return }
        if let row = rows.first(where: { $0.cells.count != first.count }) {
            throw set.failure(
                "ragged", in: member,
                "line \(row.line + 1): \(row.cells.count) field\(plural: row.cells.count) instead of \(first.count); "
                    + "remove the separator from its text, or fill in what is missing")
        }
        guard first.count <= Self.maxListColumns else { return }
        use(member, as: layout)
        let hasHeader = !first[clips].contains { $0.isNumber || $0 == "." } && rows.count > 1 && isHeader(first)
        let names = hasHeader ? first : try columnNames(rows, of: member, clips: clips)
        for (line, cells) in rows.dropFirst(hasHeader ? 1 : 0) {
            var record = Record(zip(names, cells.map(JSONTree.string))) { first, _ in first }
            record[names[clips]] = nil
            let clip = Self.recording(namedBy: cells[clips])
            let isPath = Recording.isRecording(clip)
            if !isPath { record["id"] = .string(clip) }
            add(
                record, row: line, of: member,
                content: .named(isPath || layout != .ljspeech ? clip : "wavs/\(clip).wav"))
        }
    }

    private func columnNames(_ rows: [Row], of member: String, clips: Int) throws -> [String] {
        let numbered = rows[0].cells.indices.map { "column_\($0 + 1)" }
        guard layout != .quorum else { return ["audio", "text", "normalized_text"] + numbered.dropFirst(3) }
        let columns = ListColumns(rows.map(\.cells), clips: clips)
        let chosen = numbered.firstIndex(of: settings.columns.text).flatMap { $0 == clips ? nil : $0 }
        let candidates = chosen.map { [$0] } ?? columns.transcripts
        guard candidates.count == 1 || settings.columns.text == "normalized_text" else {
            let examples = candidates.map { "\(numbered[$0]) (\"\(rows[0].cells[$0].prefix(40))\")" }.joined(
                separator: ", ")
            throw set.failure(
                "invalid", in: member,
                "it is unclear which of the columns \(examples) holds the transcript; name it \"text\", or choose it with "
                    + "\(option: .text)")
        }
        var names = columns.names(transcript: candidates[0])
        if names.count > 2 {
            account.note("the columns without a header were read as: \(names.joined(separator: ", "))")
        }
        if let chosen { names[chosen] = numbered[chosen] }
        return names
    }
}
