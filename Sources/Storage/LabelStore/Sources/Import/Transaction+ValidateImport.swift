internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The parts of an existing task that an imported row must match.
private struct ExistingItem {
    let task: TaskID
    let number: Int
    let text: String?
    let metadata: String?
    let duration: Int?
    let pair: TextPair?

    func hasText(of content: ImportedContent) -> Bool {
        (content.form?.identity(text: text, metadata: metadata) ?? text) == content.identity && pair == content.pair
    }
}

extension ImportedItem {
    fileprivate var formerIDs: [String] {
        guard case .item(let name) = reference, name.hasPrefix(ItemReference.derivedPrefix) else { return [] }
        return content?.formerIDs ?? []
    }
}

extension ItemReference {
    /// Says that the project lacks the item, and what to do.
    fileprivate var absence: Message {
        guard case .item(let name) = self, name.hasPrefix(Self.derivedPrefix) else {
            return "There is no \(self) in the project; import the items first."
        }
        return "There is no \(self) in the project. Such an ID is derived from a row without one, and depends on the "
            + "project's fields. If quorum predict wrote it, predict again with --data and --project; otherwise, import "
            + "the items first."
    }
}

extension ExistingItem: RowRecord {
    /// Columns of `task t` and `chunk c`.
    static let columns: ColumnList = "t.id, t.number, \(AnswerContext.columns)"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            task: row.next(), number: row.next(), text: row.next(), metadata: row.next(), duration: row.next(),
            pair: row.next())
    }
}

extension PredictionWriting {
    /// Validates imported rows against the project's settings and its existing tasks.
    ///
    /// - Parameters:
    ///   - seenItems: The new items from earlier rows. New items from these rows are added.
    ///   - areNew: Whether to assume that every row has an item of its own that the project lacks.
    /// - Throws: `.invalid` or `.conflict` with the row and, if known, the field.
    func validated(
        _ items: [ImportedItem], in project: Project, _ seenItems: inout SeenItems, areNew: Bool = false
    ) throws(StoreError) -> [ValidatedItem] {
        let existing = try areNew ? [:] : existing(items, in: project.id)
        let labels = try projectLabels(of: project.id)
        let project = project.withLabels(labels.current)
        var fields = project.form.fields
        var checked: [ValidatedItem] = []
        checked.reserveCapacity(items.count)
        for item in items {
            let stored = existing[item.reference]
            let sighting: SeenItems.Sighting? = areNew ? .first : stored == nil ? seenItems.see(item) : nil
            if let content = item.content {
                guard content.form?.fields ?? fields == fields else {
                    throw StoreError(.conflict, "The project's fields changed during the import.", row: item.row)
                }
                // The next comparison is of one array with itself, which costs nothing.
                fields = content.form?.fields ?? fields
                guard stored?.hasText(of: content) ?? (sighting != .contradicting) else {
                    throw StoreError(
                        .conflict,
                        "\(item.reference) already exists with a different text; give each item a unique ID.",
                        field: "id", row: item.row)
                }
            }
            if case .task(let id) = item.reference { try check(id, of: item, found: stored, in: project.id) }
            let isNew = sighting == .first
            if isNew {
                guard item.content != nil, case .item = item.reference else {
                    throw StoreError(.invalid, item.reference.absence, field: "id", row: item.row)
                }
            }
            var valid = try ValidatedItem(
                item, task: stored?.task, isNew: isNew, of: item.content?.text ?? stored?.text,
                metadata: stored?.metadata ?? item.content?.metadata, pair: stored?.pair ?? item.content?.pair,
                duration: stored?.duration, in: project, labels: labels)
            if !isNew, let content = item.content, stored == nil || stored?.metadata != content.metadata {
                let own = ChatTools.hash(in: content.metadata)
                // A file of answers need not repeat the tools.
                valid.hasOtherTools =
                    (own != nil || valid.hasNoLabels)
                    && own != (stored == nil ? seenItems.tools(of: item) : ChatTools.hash(in: stored?.metadata))
            }
            checked.append(valid)
        }
        return checked
    }

    /// Refuses a task ID that seems to be a task number, or that contradicts the number in its row.
    private func check(_ id: TaskID, of item: ImportedItem, found stored: ExistingItem?, in project: ProjectID)
        throws(StoreError)
    {
        if let stored, let stated = item.statedNumber, stated != stored.number {
            throw StoreError(
                .invalid,
                "The task with the ID \(id) has the number \(stored.number), not \(stated); keep only the column that "
                    + "is right.", field: "task_number", row: item.row)
        }
        guard stored == nil, try task(numbered: Int(id.value), in: project) != nil else { return }
        throw StoreError(
            .invalid,
            "There is no task \(id) in the project, but a task has that number; if the column has the numbers that the "
                + "pages show, name it \"task_number\".", field: "task", row: item.row)
    }

    fileprivate func existing(
        _ items: [ImportedItem], in project: ProjectID
    ) throws(StoreError) -> [ItemReference: ExistingItem] {
        var names: [String] = []
        var tasks: [TaskID] = []
        var numbers: [Int] = []
        // A project's first import needs no lookup by name.
        let hasNames = try exists("SELECT 1 FROM task WHERE project = $1 AND item IS NOT NULL LIMIT 1", project)
        for item in items {
            switch item.reference {
            case .item(let name):
                guard hasNames else { continue }
                names.append(name)
                names += item.formerIDs
            case .task(let id): tasks.append(id)
            case .taskNumber(let number): numbers.append(number)
            }
        }
        var existing: [ItemReference: ExistingItem] = [:]
        let byName = try query(names, after: [project]) {
            """
            SELECT \(ExistingItem.columns), t.item FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE t.project = $1 AND t.item IN \($0)
            """
        }
        for row in byName {
            let (item, name) = try row.decode(ExistingItem.self, String.self)
            existing[.item(name)] = item
        }
        for item in items where !existing.isEmpty && existing[item.reference] == nil {
            existing[item.reference] = item.formerIDs.compactMap { existing[.item($0)] }.first {
                item.content.map($0.hasText) == true
            }
        }
        let numbered = try self.tasks(numbered: numbers, in: project)
        let byID = try query(tasks + Array(numbered.values), after: [project]) {
            """
            SELECT \(ExistingItem.columns) FROM task t JOIN chunk c ON c.id = t.chunk
            WHERE +t.project = $1 AND t.id IN \($0)
            """
        }
        for row in byID {
            let item = try row.decode(ExistingItem.self)
            existing[.task(item.task)] = item
            if numbered[item.number] != nil { existing[.taskNumber(item.number)] = item }
        }
        return existing
    }
}

extension SourceStore.Transaction {
    /// Returns the rows that name an item of the project, and give no other text than it has.
    func rowsOfExisting(_ items: [ImportedItem], in project: ProjectID) throws(StoreError) -> Set<Int> {
        let existing = try existing(items, in: project)
        let matching = items.filter { item in
            guard let stored = existing[item.reference] else { return false }
            return item.content.map(stored.hasText) ?? true
        }
        return Set(matching.map(\.row))
    }
}

extension SourceStore {
    /// Finds a row whose task ID is also the number of another task, so that its author may have meant that one.
    ///
    /// - Returns: The ID, and the number of the task that has it.
    package func ambiguousTaskID(in items: [ImportedItem], of project: ProjectID) async throws(StoreError)
        -> (id: TaskID, number: Int)?
    {
        let ids = items.compactMap { item -> TaskID? in
            guard case .task(let id) = item.reference, item.hasOnlyTaskID else { return nil }
            return id
        }
        guard !ids.isEmpty else { return nil }
        return try await read { (db) throws(StoreError) -> (id: TaskID, number: Int)? in
            let numbered = try db.tasks(numbered: ids.map { Int($0.value) }, in: project)
            guard let id = ids.first(where: { numbered[Int($0.value)] ?? $0 != $0 }) else { return nil }
            return try (id, db.fetchOne("SELECT number FROM task WHERE id = $1", id))
        }
    }

    /// The text and metadata of those items that the project already has.
    package func contents(of items: [ImportedItem], in project: ProjectID) async throws(StoreError)
        -> [ItemReference: (text: String?, metadata: String?)]
    {
        try await read { (db) throws(StoreError) in
            try db.existing(items, in: project).mapValues { (text: $0.text, metadata: $0.metadata) }
        }
    }
}

extension ValidatedItem {
    fileprivate init(
        _ item: ImportedItem, task: TaskID?, isNew: Bool, of text: String?, metadata: String?, pair: TextPair?,
        duration: Int?, in project: Project, labels: ProjectLabels
    ) throws(StoreError) {
        row = item.row
        reference = item.reference
        content = item.content
        self.task = task
        self.isNew = isNew
        func canonical(_ answer: String, as purpose: AnswerContext.Purpose, field: String) throws(StoreError) -> (
            answer: String, key: String
        ) {
            try Self.canonical(
                answer,
                in: AnswerContext(text: text, metadata: metadata, pair: pair, duration: duration, purpose: purpose),
                in: project, labels,
                field: field, row: item.row)
        }
        predictions = try item.predictions.map { (prediction) throws(StoreError) in
            guard !BuiltInModel.isReserved(prediction.model) else {
                throw StoreError(
                    .invalid, "\"\(prediction.model)\" is a name of the built-in model; choose another.",
                    field: "model",
                    row: item.row)
            }
            let (label, key) = try canonical(prediction.label, as: .prediction, field: "prediction")
            let stored = NewPrediction(
                model: prediction.model, label: label, score: prediction.score, uncertainty: prediction.uncertainty,
                words: prediction.words, reason: prediction.reason)
            return (stored, key)
        }
        annotations = try item.annotations.map { (annotation) throws(StoreError) in
            // Nobody can add a comment that the file lacks.
            let (answer, key) = try canonical(annotation.answer, as: .label, field: "label")
            return Answer(annotator: annotation.annotator, answer: answer, key: key, at: annotation.at)
        }
        gold = try item.gold.map { (answer) throws(StoreError) in try canonical(answer, as: .gold, field: "label") }
    }

    private static func canonical(
        _ answer: String, in context: AnswerContext, in project: Project, _ labels: ProjectLabels, field: String,
        row: Int
    ) throws(StoreError) -> (answer: String, key: String) {
        let canonical: String
        do {
            canonical = try labels.canonical(answer, in: context, in: project, allowing: labels.retired.keys)
        } catch {
            let path = error.field.split(separator: ".").dropFirst()
            let namesQuestion = path.first.map { project.form[question: String($0)] != nil } == true
            throw StoreError(
                .invalid, error.reason, field: namesQuestion ? path.joined(separator: ".") : field, row: row)
        }
        let key = project.key(of: canonical)
        guard !key.isEmpty else {
            throw StoreError(
                .invalid, "The answer has no visible characters; fill it in or remove the row.", field: field, row: row)
        }
        return (canonical, key)
    }
}
