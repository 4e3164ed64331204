internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension CorpusImport {
    /// The project's form if a record fills it by the names of its columns, or nil if their roles are enough.
    func form(namedIn record: Record, _ roles: ClipFields) -> Form? {
        guard let form = project?.form, let plain = form.plainQuestion else { return project?.form }
        let column = roles.names[plain.hasWords ? .transcript : .label]
        let whole = roles.names[.label].flatMap { record[$0] }
        let isNamed = form.named.questions.contains {
            record[$0.name] != nil && $0.name != column || whole?.decoded[$0.name] != nil
        }
        return isNamed ? form : nil
    }

    func formCells(of table: Table, isFirstBatch: Bool) throws -> ((Int) -> Record)? {
        guard let project else { return nil }
        let form = FormColumns(table, project.form, settings.columns)
        if isFirstBatch { try form.checkChoices(settings.columns, in: table, at: set.origin) }
        guard form.form.medium == .audio else { return nil }
        return { row in form.cells(row).merging(form.answers(row)) { $1 } }
    }

    func fill(_ clip: inout Clip, from record: Record, rest: Record, _ roles: ClipFields, in reader: CorpusReader)
        throws(CorpusError) -> Bool
    {
        guard let form = form(namedIn: record, roles) else { return false }
        do {
            try fill(&clip, of: form, from: record, rest: rest, roles, in: reader)
        } catch {
            throw CorpusError(error.code, error.path, field: error.field, error.message)
        }
        return true
    }

    /// Fills the fields and questions of a form whose main field is the clip.
    ///
    /// Most corpora do not name their transcripts. These go to the first text field or transcription without a column.
    ///
    /// - Parameter rest: What has no other role.
    private func fill(
        _ clip: inout Clip, of form: Form, from record: Record, rest: Record, _ roles: ClipFields,
        in reader: CorpusReader
    )
        throws(ImportError)
    {
        var (record, rest) = (record, rest)
        let questions = form.questions.filter { $0.isVoted || reader.layout != .quorum }.map(\.name)
        let names = form.fieldsOfCells.map(\.name) + questions
        let takers =
            form.fields.filter { $0.type.isText && !$0.isList }.map(\.name)
            + form.questions.filter { $0.kind == .transcription && $0.each == nil }.map(\.name)
        if let column = roles.names[.transcript], !names.contains(column),
            let taker = takers.first(where: { record[$0] == nil })
        {
            record[taker] = rest.removeValue(forKey: column)
            reader.account.take(column, as: "\"\(taker)\"")
        }
        if let main = form.mainQuestion, main.kind.isChoice, record[main.name] == nil, let column = roles.names[.label],
            !names.contains(column), rest[column]?.decoded.members == nil, isLabel(rest[column]?.cell ?? "")
        {
            record[main.name] = rest.removeValue(forKey: column)
            reader.account.take(column, as: "\"\(main.name)\"")
        }
        for name in names {
            let isField = form[field: name] != nil
            if rest.removeValue(forKey: name) != nil {
                let subject = reader.layout?.subject(settings.subject) ?? settings.subject
                reader.account.take(name, as: isField ? "a field" : subject.use ?? "suggestions")
            } else if isField, record[name] == nil {
                reader.account.leaveOut(field: name, "the field stays empty, because the clips have no such column")
            }
        }
        let given = record.filter { questions.contains($0.key) && !$0.value.isBlank }
        if !given.isEmpty {
            clip.label = JSONTree.object(given).json
        } else if let column = roles.names[.label], rest[column]?.decoded.members != nil {
            clip.label = rest.removeValue(forKey: column)?.cell
        }
        if let segments = form.questions.first(where: { $0.kind == .segments }) {
            clip.event = (record[segments.name] ?? roles.names[.label].flatMap { record[$0] })?.nonEmptyCell
            clip.transcript = roles.names[.transcript].flatMap { record[$0] }?.nonEmptyCell
        }
        if set.contains(clip.manifest) { answers?.path = set.path(of: clip.manifest) }
        let metadata = reader.json(of: rest)
        let content = try answers?.content(cells: record, group: nil, metadata: metadata, row: clip.row)
        for note in content?.notes ?? [] { reader.account.note(note) }
        (clip.otherFields, clip.files) = (content?.metadata, content?.files ?? [])
    }

    /// Reads the tasks of a Label Studio export that lies beside recordings which cannot fill the form by themselves.
    ///
    /// - Returns: false if the member is anything else.
    func readTasks(of member: String, into reader: CorpusReader) throws -> Bool {
        let path = set.path(of: member)
        guard let form = project?.form, form.objectionToCutting != nil, !set.recordingStems.isEmpty,
            !Recording.isRecording(member),
            ImportInput(path, options: settings.tables).tool(holding: settings.subject) == .labelStudio,
            let data = try TableReader.read(path, options: settings.tables, threads: 1)["data"]
        else { return false }
        reader.use(member, as: .audiofolder)
        reader.answerMembers.append(member)
        for row in 0..<data.count {
            var record = LabelStudioItem.shown(data.typedCell(row).decoded.members ?? [:], in: form)
            let name = record.removeValue(forKey: form.fields[0].name)?.text
            reader.add(record, row: row, of: member, content: name.map(Clip.Content.named))
        }
        return true
    }
}
