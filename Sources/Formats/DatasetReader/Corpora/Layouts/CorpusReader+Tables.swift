internal import QuorumCore
internal import TableIO

/// Tables with a row for each clip: NeMo, AudioFolder, Common Voice, and the Hub's Parquet files.
extension CorpusReader {
    func readTables(_ members: [String]) throws {
        let names = Set(members)
        var superseded: [String] = []
        for member in members
        where !set.recordingStems.contains(MemberPath.stem(of: member)) || !member.contains(".tar/") {
            if CommonVoice.isSuperseded(member, among: names) {
                superseded.append(member)
            } else if AudioManifest.isShardOfManifest(member, exists: names.contains) {
                usedMembers.insert(member)
            } else if try !readCommonVoice(member), try destination?.readTasks(of: member, into: self) != true,
                try !readTable(member),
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
        guard (try? TableFormat(path: path)) != nil, let batches = try? TableBatches(path, options: options),
            let first = try? batches.next(), let audio = recordingColumn(of: first), isListOfClips(first, member)
        else {
            try refuseIfDamagedManifest(member)
            return false
        }
        let isEmbedded = first[audio]?.isBinary == true
        let events = EventColumns(first, in: set, for: destination)
        use(
            member,
            as: events != nil ? .events : isEmbedded ? .embedded : audio == "audio_filepath" ? .nemo : .audiofolder)
        if isEmbedded { set.allowContent(of: member) }
        var (batch, row): (Table?, Int) = (first, 0)
        while let table = batch {
            let columns = table.columns.filter { !$0.isBinary }.map { table.classLabels?.applied(to: $0) ?? $0 }
            let formCells = try destination?.formCells(of: table, isFirstBatch: row == 0)
            for index in 0..<table.rowCount {
                defer { row += 1 }
                guard !table.isEmpty(row: index) else { continue }
                var record = Record(columns.map { ($0.name, $0.typedCell(index)) }) { first, _ in first }
                if let formCells { record.merge(formCells(index)) { $1 } }
                let content = try content(in: table[audio], index, &record, row: row, of: member)
                events?.rename(in: &record)
                addRow(record, row: row, of: member, content: content)
            }
            do {
                batch = try batches.next()
            } catch {
                throw set.corpusError(error.code.rawValue, in: member, error.reason)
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
        add(record, row: row, of: member, content: content, part: Clip.Part(offset: start, duration: duration))
    }

    private static func recordingName(_ value: JSONTree) -> String? {
        value["path"]?.nonEmptyCell ?? value.nonEmptyCell
    }

    /// The column that holds recordings or their paths.
    private func recordingColumn(of table: Table) -> String? {
        if let chosen = choices.names[.audio] {
            return table[chosen + ".bytes"]?.name ?? ColumnLookup.find(chosen, in: table)
        }
        guard !choices.ignored.contains(.audio) else { return nil }
        if let main = projectForm?.named.fields.first?.name, let column = table[main + ".bytes"] ?? table[main] {
            return column.name
        }
        if let events = EventColumns(table, in: set, for: destination) { return events.recording }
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
        layout == .quorum || destination?.takesAsClips(table, of: member) ?? (LabelingTool(detectedIn: table) == nil)
    }

    /// A manifest with a damaged row must not pass for some other file.
    private func refuseIfDamagedManifest(_ member: String) throws(CorpusError) {
        guard (try? TableFormat(path: set.path(of: member))) != nil else { return }
        let start = self.start(of: member).prefix(2000)
        guard layout == .quorum || start.contains("\"audio_filepath\"") || start.hasPrefix("file_name,") else { return }
        do {
            _ = try TableBatches(set.path(of: member), options: options).next()
        } catch {
            throw set.corpusError(error.code.rawValue, in: member, error.reason)
        }
    }
}
