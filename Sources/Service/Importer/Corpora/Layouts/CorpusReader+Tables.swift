internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Tables with a row for each clip: NeMo, AudioFolder, Common Voice, and the Hub's Parquet files.
extension CorpusReader {
    /// A Common Voice release repeats the clips of these lists in `validated.tsv`, without their split.
    private static let commonVoiceLists = ["train.tsv", "dev.tsv", "test.tsv", "validated.tsv"]

    func readTables(_ members: [String]) throws {
        let names = Set(members)
        var superseded: [String] = []
        for member in members
        where !set.recordingStems.contains(MemberPath.stem(of: member)) || !member.contains(".tar/") {
            let (folder, name) = (MemberPath.folder(of: member), MemberPath.name(of: member))
            if ["invalidated.tsv", "other.tsv", "clip_durations.tsv"].contains(name),
                Self.commonVoiceLists.contains(where: { names.contains(folder + $0) })
            {
                superseded.append(member)
            } else if folder.hasSuffix("sharded_manifests/"),
                names.contains(folder.dropLast("sharded_manifests/".count) + "tarred_audio_manifest.json")
            {
                usedMembers.insert(member)
            } else if try !readCommonVoice(member), try !readLabelStudioTasks(member), try !readTable(member),
                set.isSingleFile || !set.recordingStems.isEmpty,
                !set.recordingStems.contains(MemberPath.stem(of: member))
            {
                try readPipeSeparated(member)
            }
        }
        if layout != nil {
            leaveOut(files: superseded, "no list of validated clips; import such a file by itself to take its clips")
        }
    }

    /// - Returns: false if the member is no table with a column of recordings.
    @discardableResult
    func readTable(_ member: String) throws -> Bool {
        let path = set.path(of: member)
        guard (try? TableFormat(path: path)) != nil, let batches = try? TableBatches(path, options: settings.tables),
            let first = try? batches.next(), let audio = recordingColumn(of: first), isListOfClips(first, member)
        else {
            try refuseIfDamagedManifest(member)
            return false
        }
        let isEmbedded = first[audio]?.isBinary == true
        let events = EventColumns(first, in: set, for: project)
        use(
            member,
            as: events != nil ? .events : isEmbedded ? .embedded : audio == "audio_filepath" ? .nemo : .audiofolder)
        if isEmbedded { set.allowContent(of: member) }
        var (batch, row): (Table?, Int) = (first, 0)
        while let table = batch {
            let columns = table.columns.filter { !$0.isBinary }.map { table.classLabels?.applied(to: $0) ?? $0 }
            let form = project.map { FormColumns(table, $0.form, settings.columns) }
            if row == 0 { try form?.checkChoices(settings.columns, in: table, at: set.origin) }
            for index in 0..<table.rowCount {
                defer { row += 1 }
                guard !table.isEmpty(row: index) else { continue }
                var record = Record(columns.map { ($0.name, $0.typedCell(index)) }) { first, _ in first }
                if let form, form.form.medium == .audio {
                    record.merge(form.cells(index).merging(form.answers(index)) { $1 }) { $1 }
                }
                let content = try content(in: table[audio], index, &record, row: row, of: member)
                events?.rename(in: &record)
                addRow(record, row: row, of: member, content: content)
            }
            do {
                batch = try batches.next()
            } catch {
                throw set.failure(error.code.rawValue, in: member, error.reason)
            }
        }
        return true
    }

    /// Writes out a recording that a member holds.
    func embedded(_ bytes: ArraySlice<UInt8>, named name: String?, row: Int, of member: String) throws -> Clip.Content {
        let name = name.flatMap { MemberPath.components(of: $0).last } ?? "\(MemberPath.name(of: member))-\(row + 1)"
        let known = Recording.isRecording(name) ? name : name + (bytes.starts(with: "fLaC".utf8) ? ".flac" : ".wav")
        return .file(path: extractsRecordings ? try set.store(bytes) : "\(member) \(row)", name: known)
    }

    /// Takes a row's recording out of its record.
    private func content(
        in column: Column?, _ index: Int, _ record: inout Record, row: Int, of member: String
    ) throws -> Clip.Content? {
        guard let column else { return nil }
        guard case .binary(let cells) = column.storage else {
            guard let name = record.removeValue(forKey: column.name).flatMap(Self.recordingName) else { return nil }
            // In tarred NeMo corpora, this marks further parts of one recording.
            return .named(record["shard_id"] == nil ? name : name.replacing(/-sub\d+(?=\.\w+$)/, with: ""))
        }
        let name = record.removeValue(forKey: MemberPath.stem(of: column.name) + ".path")?.nonEmptyCell
        guard !column.isNull(index), !cells.range(index).isEmpty else { return name.map(Clip.Content.named) }
        return try embedded(
            cells.bytes[cells.range(index)], named: name ?? record["id"]?.nonEmptyCell, row: row, of: member)
    }

    private func addRow(_ record: Record, row: Int, of member: String, content: Clip.Content?) {
        if let flag = record["_skipme"]?.nonEmptyCell, !["false", "0"].contains(flag.lowercased()) {
            return leaveOut(row: row, of: member, "it is marked _skipme")
        }
        guard let offset = record["offset"], offset.nonEmptyCell != nil, record["duration"] != nil else {
            return add(record, row: row, of: member, content: content)
        }
        let duration = record["duration"]?.nonEmptyCell == nil ? 0 : record["duration"]?.finiteNumber
        guard let start = offset.finiteNumber, let duration else {
            return leaveOut(row: row, of: member, "its offset or duration is not a number of seconds")
        }
        // NeMo reads to the end for a duration of 0.
        let part = Clip.Part(start: start, end: duration == 0 ? nil : start + duration)
        add(record, row: row, of: member, content: content, part: part)
    }

    private static func recordingName(_ value: JSONTree) -> String? {
        value["path"]?.nonEmptyCell ?? value.nonEmptyCell
    }

    /// The column that holds recordings or their paths.
    private func recordingColumn(of table: Table) -> String? {
        if let chosen = ClipFields.Role.audio.chosenName(in: settings.columns) {
            return table[chosen + ".bytes"]?.name ?? ColumnLookup.find(chosen, in: table)
        }
        guard !settings.columns.ignored.contains(.audio) else { return nil }
        if let main = project?.form.named.fields.first?.name, let column = table[main + ".bytes"] ?? table[main] {
            return column.name
        }
        if let events = EventColumns(table, in: set, for: project) { return events.recording }
        let known = ClipFields.Role.audio.names
        let named = table.columns.compactMap { column -> (rank: Int, column: Column)? in
            let name = column.isBinary ? MemberPath.stem(of: column.name) : column.name
            return known.firstIndex(of: ColumnName.snakeCased(name)).map { (column.isBinary ? -1 : $0, column) }
        }
        return named.sorted { $0.rank < $1.rank }.map(\.column).first { column in
            let values = (0..<min(table.rowCount, 100)).lazy.filter { !column.isNull($0) }
            guard !column.isBinary else { return !values.isEmpty || table.rowCount > 100 }
            return values.contains { Self.recordingName(column.typedCell($0)).map(Recording.isRecording) ?? false }
        }?.name
    }

    /// Other tools' exports, and rows about tasks or uploads that exist, name recordings too.
    private func isListOfClips(_ table: Table, _ member: String) -> Bool {
        guard layout != .quorum else { return true }
        let input = ImportInput(set.path(of: member), named: member, options: settings.tables)
        guard !ImportFormat.detectable.contains(where: { $0.kind == nil && $0.matches(input, settings.subject) }) else {
            return false
        }
        let columns = ItemColumns(table, settings.columns)
        return switch settings.subject {
        case .items: true
        case .predictions: columns.taskReference == nil && columns.source == nil && columns.sourceSHA256 == nil
        case .annotations, .gold: table[settings.columns.task] == nil && columns.taskNumber == nil
        }
    }

    /// A manifest with a damaged row must not pass for some other file.
    private func refuseIfDamagedManifest(_ member: String) throws(ImportError) {
        guard (try? TableFormat(path: set.path(of: member))) != nil else { return }
        let start = ImportInput(set.path(of: member), options: settings.tables).start.prefix(2000)
        guard layout == .quorum || start.contains("\"audio_filepath\"") || start.hasPrefix("file_name,") else { return }
        do {
            _ = try TableBatches(set.path(of: member), options: settings.tables).next()
        } catch {
            throw set.failure(error.code.rawValue, in: member, error.reason)
        }
    }

    /// Common Voice does not quote, so that a table reader could only guess what a quote at the start of a sentence is.
    private func readCommonVoice(_ member: String) throws -> Bool {
        guard TableFormat(uncompressedPath: set.path(of: member)) == .tsv,
            ImportInput(set.path(of: member), options: settings.tables).start.hasPrefix("client_id\tpath\t")
        else { return false }
        use(member, as: .commonVoice)
        let rows = try lines(of: member).lazy.map { line in
            line.utf8.split(separator: 0x09, omittingEmptySubsequences: false).map { Self.unquoted(Substring($0)) }
        }
        let names = rows[0]
        for (row, cells) in rows.dropFirst().enumerated() where cells != [""] {
            guard cells.count <= names.count, cells.count > names.firstIndex(of: "sentence") ?? 1 else {
                leaveOut(row: row, of: member, "it has another number of fields than the header")
                continue
            }
            add(Record(zip(names, cells.map(JSONTree.string))) { first, _ in first }, row: row, of: member)
        }
        return true
    }

    /// Some releases went through a CSV writer, which wraps a sentence with quotes in quotes and doubles its own.
    static func unquoted(_ cell: Substring) -> String {
        let inner = cell.dropFirst().dropLast()
        guard cell.first == "\"", cell.last == "\"", inner.contains("\"\""),
            !inner.replacing("\"\"", with: "").contains("\"")
        else { return String(cell) }
        return String(inner.replacing("\"\"", with: "\""))
    }
}

extension Column {
    /// The cell with its type. Nested values, which tables hold as JSON text, are parsed.
    func typedCell(_ row: Int) -> JSONTree {
        guard let cell = cell(row) else { return .null }
        guard isUTF8 else { return JSONTree(cell) ?? .null }
        guard ["{\"", "[\"", "[{", "[]"].contains(where: cell.hasPrefix) else { return .string(cell) }
        return JSONTree(cell) ?? .string(cell)
    }
}
