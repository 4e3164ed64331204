package import DatasetReader
internal import FileHashing
package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Imports items, predictions and annotations from files into a project.
///
/// The first pass validates every row, so that nothing is imported from an invalid file. The second pass inserts the rows
/// in batches. A table's rows are kept between the two if they fit `maxKeptBytes`. Otherwise the file is streamed again, and
/// only about 30 bytes per new item are kept. Existing rows are left unchanged, so an import can be repeated, for example
/// after a crash.
package struct Importer: Sendable {
    /// The most rows and the most `ImportedItem.work` in a transaction. Other writers wait for at most one.
    static let batchSize = 4000
    private static let maxWork = 25_000
    private static let maxKeptBytes = 200_000_000

    let store: LabelStore
    let project: Project
    var settings: ImportSettings
    let recordings: (any RecordingStore)?

    package init(
        into project: Project, of store: LabelStore, _ settings: ImportSettings, recordings: (any RecordingStore)? = nil
    ) {
        self.recordings = recordings
        self.store = store
        self.project = project
        self.settings = settings
    }

    /// Reads only the start of a file.
    ///
    /// - Parameter project: nil to read it as single texts, before there is a project.
    package static func preview(
        _ path: String, _ format: ImportFormat? = nil, name: String? = nil, for project: Project?,
        of store: LabelStore? = nil, _ settings: ImportSettings
    ) async throws -> ImportPreview {
        let project =
            try project
            ?? Project(
                id: ProjectID(0), name: "", kind: .classification, guidelines: "", labels: [],
                policy: QuorumPolicy(agree: 1, max: 1), chunking: .default, createdAt: Timestamp(milliseconds: 0))
        let input = ImportInput(
            path, named: name, options: settings.tables, columns: settings.columns,
            kind: store == nil ? nil : project.form.plainKind)
        let context = ImportContext(project: project, store: store, settings: settings, pass: .preview)
        let format = try format ?? ImportFormat(detectedIn: input, context)
        var preview = try await format.reader(of: input, context).preview()
        preview.readAs = format.title
        guard !preview.hasOverlongNames else {
            throw ImportError(
                "invalid", path,
                "the column names are too long to show; shorten them, or add a header row if it is missing")
        }
        return preview
    }

    /// Validates every row without changing anything.
    ///
    /// - Parameter name: the original file name, if it differs from `path`.
    package func check(_ path: String, _ format: ImportFormat? = nil, name: String? = nil) async throws -> ImportCheck {
        try await check(
            ImportInput(
                path, named: name, options: settings.tables, columns: settings.columns, kind: project.form.plainKind),
            format)
    }

    private func check(_ input: ImportInput, _ format: ImportFormat?, keepsRows: Bool = false) async throws
        -> ImportCheck
    {
        var kept: [[ImportedItem]]? = keepsRows ? [] : nil
        var bytes = 0
        var rows = 0
        var seenItems = SeenItems()
        var rowsWithOtherTools: [Int] = []
        var ambiguousID: (id: TaskID, number: Int)?
        var (account, header, isTable) = try await forEachBatch(of: input, format, .check) { items in
            rowsWithOtherTools += try await store.sources.check(items, into: project, &seenItems)
            if ambiguousID == nil { ambiguousID = try await store.sources.ambiguousTaskID(in: items, of: project.id) }
            try await checkTypes(of: items.flatMap { $0.content?.files ?? [] }, in: input.path)
            rows += items.count
            bytes += items.reduce(0) { $0 + $1.estimatedBytes }
            if bytes > Self.maxKeptBytes || items.contains(where: { $0.content?.files.isEmpty == false }) { kept = nil }
            kept?.append(items)
        }
        guard rows > 0 || account.keepsMore else {
            throw ImportError(
                "empty", input.path, ([Message("there are no rows to import")] + account.leftOutLines).joined(by: "; "))
        }
        let notes = [ambiguousID.map(Self.note(onAmbiguous:)), Self.note(onOtherTools: rowsWithOtherTools)].compactMap {
            $0
        }
        for note in notes { account.note(note) }
        // Other formats, and predictions for recordings, also change the project while they are read for the second pass.
        let batches = isTable && settings.subject != .predictions ? kept : nil
        return ImportCheck(
            rows: rows, account: account, header: header, batches: batches,
            areAllNew: isTable && seenItems.count == rows, notes: notes)
    }

    private static func note(onAmbiguous task: (id: TaskID, number: Int)) -> Message {
        "tasks were matched by their IDs, so \(task.id) is the task that the pages show as #\(task.number), not "
            + "#\(task.id); if the column has the numbers that the pages show, name it \"task_number\""
    }

    private static func note(onOtherTools rows: [Int]) -> Message? {
        guard let first = rows.first else { return nil }
        return
            "rows that differ from an item only in \"tools\" count as that item, and their tools are not kept (rows: "
            + "\(rows.count), the first is row \(first + 1)); to keep them apart, import the file into a "
            + "new project with a text field \"tools\", or import those rows with IDs of their own"
    }

    /// Validates every row, then imports them.
    ///
    /// - Parameters:
    ///   - name: the file name to record in the project; by default the last component of `path`.
    ///   - actor: the importing user, or nil for an operator on the command line.
    ///   - progress: called with the fraction completed.
    /// - Throws: `ImportError` for an invalid row. Nothing is imported unless the message says otherwise.
    package func add(
        _ path: String, _ format: ImportFormat? = nil, name: String? = nil, details: SourceDetails = SourceDetails(),
        by actor: UserID?, now: @Sendable () -> Timestamp, progress: @Sendable (Double) -> Void = { _ in }
    ) async throws -> ImportOutcome {
        let input = ImportInput(
            path, named: name, options: settings.tables, columns: settings.columns, kind: project.form.plainKind)
        try await store.operations.finish(in: project.id, at: now())
        let check = try await check(input, format, keepsRows: true)
        let digest = try Self.digest(of: path)
        let file = ImportFile(
            name: name ?? input.baseName, sha256: digest.hexadecimal, bytes: digest.byteCount, details: details,
            header: check.header)
        var counts = ImportCounts()
        var importedRows = 0
        func add(_ items: [ImportedItem]) async throws {
            for part in Self.transactions(of: items.withMajorityFirst(in: project)) {
                // SQLite has no queue for its write lock, so other processes need a moment to take it.
                if importedRows > 0 { try await Task.sleep(for: .milliseconds(2)) }
                let time = now()
                counts += try await keep(part.flatMap { $0.content?.files ?? [] }) {
                    // Whatever fails under the assumption is decided, or reported, by the careful way.
                    if check.areAllNew,
                        let added = try? await store.sources.add(
                            part, from: file, to: project.id, by: actor, at: time, areNew: true)
                    {
                        return added
                    }
                    return try await store.sources.add(part, from: file, to: project.id, by: actor, at: time)
                }
                importedRows += part.count
            }
            progress(Double(importedRows) / Double(max(check.rows, importedRows)))
        }
        do {
            var account = check.account
            if let batches = check.batches {
                for items in batches { try await process(items, of: input, add) }
            } else {
                (account, _, _) = try await forEachBatch(of: input, account.format, .add(actor: actor, at: now()), add)
            }
            for note in check.notes { account.note(note) }
            counts += account.stored
            account.addNotes(on: counts, in: project)
            return ImportOutcome(counts: counts, account: account)
        } catch let error as ImportError {
            throw error.after(importedRows)
        }
    }

    static func transactions(of items: [ImportedItem]) -> [[ImportedItem]] {
        var starts = [0]
        var work = 0
        for index in items.indices {
            if work >= maxWork {
                starts.append(index)
                work = 0
            }
            work += items[index].work
        }
        return starts.count == 1
            ? [items] : zip(starts, starts.dropFirst() + [items.count]).map { Array(items[$0..<$1]) }
    }

    static func digest(of path: String) throws(ImportError) -> FileSHA256 {
        do {
            // An export's manifest has the checksums of all its files.
            let isExport = (try? ExportFolder(path)) != nil
            return try FileSHA256(path: isExport ? path + "/" + ExportFolder.manifestName : path)
        } catch {
            throw ImportError("unreadable", path, "it cannot be read: \(error); check its permissions")
        }
    }

    /// - Returns: the reader's account, the header to record, and whether the file is a plain table.
    private func forEachBatch(
        of input: ImportInput, _ format: ImportFormat?, _ pass: ImportContext.Pass,
        _ body: ([ImportedItem]) async throws -> Void
    ) async throws -> (ImportAccount, [HeaderColumn], Bool) {
        let context = ImportContext(
            project: project, store: store, settings: settings, pass: pass, recordings: recordings)
        let format = try format ?? ImportFormat(detectedIn: input, context)
        let batches = ItemBatches(
            try await format.reader(of: input, context), matcher: SourceMatcher(store: store, context),
            of: Self.batchSize)
        var groups = SingleGroupWatch()
        var ofContents = ImportAccount()
        var batch = try await batches.next()
        while let items = batch {
            groups.add(items)
            for note in items.flatMap({ $0.content?.notes ?? [] }) { ofContents.note(note) }
            // Read the next batch while the database processes this one.
            async let nextBatch = batches.next()
            try await process(items, of: input, body)
            batch = try await nextBatch
        }
        var account = await batches.account()
        account += ofContents
        account.format = format
        if let note = groups.note { account.note(note) }
        return await (account, batches.header, batches.isTable)
    }

    private func process(_ items: [ImportedItem], of input: ImportInput, _ body: ([ImportedItem]) async throws -> Void)
        async throws
    {
        try Task.checkCancellation()
        do {
            try await body(items)
        } catch let error as StoreError {
            throw ImportError(error, path: input.path)
        }
    }
}

/// The result of validating a file.
package struct ImportCheck: Sendable {
    package let rows: Int
    package let account: ImportAccount
    let header: [HeaderColumn]
    /// The converted rows, if the import can use them again.
    var batches: [[ImportedItem]]?
    /// Whether every row has an item of its own that the project lacks.
    var areAllNew = false
    /// What only this pass finds out, by comparing the rows with each other and with the project.
    var notes: [Message] = []
}

/// The result of importing a file.
package struct ImportOutcome: Sendable {
    package let counts: ImportCounts
    package let account: ImportAccount

    package var leftOut: Omissions { account.leftOut }
}

/// Reads batches of items concurrently with their consumer.
private actor ItemBatches {
    private let reader: any ItemReader
    private let matcher: SourceMatcher
    private let batchSize: Int
    private var pending: ArraySlice<ImportedItem> = []
    private var isAtEnd = false

    init(_ reader: sending any ItemReader, matcher: SourceMatcher, of batchSize: Int) {
        self.reader = reader
        self.matcher = matcher
        self.batchSize = batchSize
    }

    var header: [HeaderColumn] { reader.header }
    var isTable: Bool { reader is TableItemReader }

    func account() async -> ImportAccount {
        var account = reader.account
        account += await matcher.account
        return account
    }

    /// Returns nil at the end.
    func next() async throws -> [ImportedItem]? {
        while pending.isEmpty {
            guard !isAtEnd, let more = try await reader.next() else {
                isAtEnd = true
                guard let remaining = try await matcher.remainingItems() else { return nil }
                pending = remaining[...]
                continue
            }
            let rows = reader.takeSourcePredictions()
            let answers = reader.takeRecordingAnswers()
            pending = try await (more + matcher.items(for: rows) + matcher.items(for: answers))[...]
        }
        defer { pending = pending.dropFirst(batchSize) }
        return Array(pending.prefix(batchSize))
    }
}
