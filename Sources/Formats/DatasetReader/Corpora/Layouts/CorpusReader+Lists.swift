internal import QuorumCore
internal import TableIO

/// Lists with a line for each clip and usually no header: LJSpeech and its trainers, OpenSLR, FLEURS and Festvox.
extension CorpusReader {
    private static let listExtensions =
        TableFormat.allCases.filter(\.isDelimited).flatMap(\.extensions) + ["txt", "list", "data", ""]
    private static let maxListColumns = 20

    /// LJSpeech's `ID|text|normalised text`, and its trainers' `PATH|text`, which may add a speaker and a language.
    func readPipeSeparated(_ member: String) throws {
        let path = set.path(of: member)
        guard ["csv", "txt", "list"].contains(MemberPath.fileExtension(of: path)) else { return }
        let first = start(of: member).drop(while: \.isNewline).prefix { !$0.isNewline }
        guard let bar = first.firstIndex(of: "|"),
            MemberPath.name(of: member).hasPrefix("metadata") || Recording.isRecording(String(first[..<bar])),
            // Trainers also keep lists of each clip's features.
            !ClipList.isFeatureFile(String(first))
        else { return }
        try add(ClipList(pipeSeparated: try lines(of: member)), of: member, clips: 0, as: .ljspeech)
    }

    /// The column that the user chose for the transcript, or its usual name.
    private var transcriptColumn: String { choices.names[.transcript] ?? "text" }

    /// Reads the files that can be told from others only because their lines name the set's recordings.
    func readLists() throws {
        guard !set.recordingStems.isEmpty, projectForm?.plainKind ?? .transcription == .transcription else { return }
        let names = Set(set.recordingStems.map(MemberPath.name))
        func isClip(_ cell: String) -> Bool {
            let path = ClipList.recording(namedBy: cell)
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
            if isClipRow
                ? columns.transcripts.contains(where: columns.looksSpoken)
                : ClipList.isHeader(first, transcript: transcriptColumn)
            {
                try add(ClipList(rows: rows), of: member, clips: clips, as: .list)
            }
        }
    }

    private func listRows(of member: String) throws -> [ClipList.Row] {
        let path = set.path(of: member)
        let name = MemberPath.name(of: member).lowercased()
        let first = start(of: member).drop(while: \.isWhitespace).prefix {
            !$0.isNewline
        }
        guard !first.isEmpty else { return [] }
        if Self.festvoxCells(of: first).count == 2 {
            return ClipList.rows(in: try lines(of: member), Self.festvoxCells)
        }
        // These lists do not quote, and a sentence may begin with a quotation mark.
        if first.first != "\"", let separator = first.first(where: "\t|".contains) {
            return ClipList.rows(in: try lines(of: member)) {
                ClipList.cells(of: $0, between: separator).map { Self.unquoted($0[...]) }
            }
        }
        if (try? TableFormat(path: member)) != nil {
            let table = try TableReader.read(path, options: options)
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
        return ClipList.rows(in: try lines(of: member)) { line in
            let clip = line.prefix { $0 != " " && $0 != ":" }
            return [String(clip), String(line[clip.endIndex...].dropFirst()).withoutOuterSpace]
        }
    }

    /// Reads `( arctic_a0001 "Text." )`.
    private static func festvoxCells(of line: Substring) -> [String] {
        let bare = String(line).withoutOuterSpace
        guard bare.first == "(", bare.last == ")", let open = bare.firstIndex(of: "\""),
            let close = bare.lastIndex(of: "\""), open < close
        else { return [bare] }
        return [bare[..<open], bare[open..<close]].map {
            String($0.dropFirst()).replacing("\\\"", with: "\"").withoutOuterSpace
        }
    }

    private func add(_ list: ClipList, of member: String, clips: Int, as layout: Corpus.Layout) throws {
        if let problem = list.raggedness { throw set.corpusError("ragged", in: member, problem) }
        guard let first = list.rows.first?.cells, first.count <= Self.maxListColumns else { return }
        use(member, as: layout)
        let header = list.header(clips: clips, transcript: transcriptColumn)
        let names = try header ?? columnNames(list, of: member, clips: clips)
        for (line, cells) in list.rows.dropFirst(header == nil ? 0 : 1) {
            var record = Record(zip(names, cells.map(JSONTree.string))) { first, _ in first }
            record[names[clips]] = nil
            let clip = ClipList.recording(namedBy: cells[clips])
            let isPath = Recording.isRecording(clip)
            if !isPath { record["id"] = .string(clip) }
            add(
                record, row: line, of: member,
                content: .named(isPath || layout != .ljspeech ? clip : ClipList.ljSpeechRecording(clip)))
        }
    }

    private func columnNames(_ list: ClipList, of member: String, clips: Int) throws -> [String] {
        let rows = list.rows
        let numbered = rows[0].cells.indices.map { "column_\($0 + 1)" }
        guard layout != .quorum else { return ["audio", "text", "normalized_text"] + numbered.dropFirst(3) }
        let columns = ListColumns(rows.map(\.cells), clips: clips)
        let chosen = numbered.firstIndex(of: transcriptColumn).flatMap { $0 == clips ? nil : $0 }
        let candidates = chosen.map { [$0] } ?? columns.transcripts
        guard candidates.count == 1 || transcriptColumn == "normalized_text" else {
            throw set.corpusError("invalid", in: member, list.question(aboutTranscripts: candidates))
        }
        var names = columns.names(transcript: candidates[0])
        if names.count > 2 {
            account.note("the columns without a header were read as: \(names.joined(separator: ", "))")
        }
        if let chosen { names[chosen] = numbered[chosen] }
        return names
    }
}
