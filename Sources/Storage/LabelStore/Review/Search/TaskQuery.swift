internal import QuorumCore
internal import ServiceRecords

/// Builds a statement over the tasks of a project that match a filter.
///
/// The statement reads `task t` first, so that a search in ID order stops as soon as its page is full. It joins
/// `chunk c`, `source s` and `consensus d` only if they are needed, because each costs a lookup per task.
struct TaskQuery {
    enum Table {
        case chunk, source, consensus
        /// `account u`: the oldest account among those that answered, which one index lookup finds.
        case annotator
    }

    let project: Project
    let dialect: Dialect
    /// Whether `consensus d` includes the labels of gold tasks. If so, a match or an order can give them away.
    var usesGoldLabels = false
    private(set) var arguments: [any SQLConvertible] = []
    private var conditions: [String] = []
    private(set) var tables: Set<Table> = []
    /// The tasks whose number or item ID is the filter's text.
    private(set) var namedTasks: [TaskID] = []

    /// - Parameter window: The page that will be read, if it is known. It saves work for `TaskFilter.omitsMarks`.
    init(_ filter: TaskFilter, in project: Project, window: Window? = nil, db: any ProjectReading) throws(StoreError) {
        self.project = project
        dialect = db.dialect
        require("t.project = \(bind(project.id))")
        // The cheapest conditions come first.
        if let state = filter.state {
            require("t.state = \(bind((state == .discarded ? .contested : state).rawValue))")
            require("t.discarded = \(bind(state == .discarded))")
        } else {
            // Selects the index `task_search`.
            require("t.chunk <> 0")
        }
        if let tasks = filter.tasks { require(among: tasks.map(\.value)) }
        if let isFlagged = filter.isFlagged {
            require(
                """
                t.id \(isFlagged ? "IN" : "NOT IN")
                (SELECT f.task FROM flag f WHERE f.project = $1 AND f.resolved_at IS NULL)
                """)
        }
        if let isSkipped = filter.isSkipped {
            let skipped = """
                t.state = 'open' AND EXISTS (SELECT 1 FROM assignment k WHERE k.task = t.id AND k.state = 'skipped')
                """
            require(isSkipped ? skipped : "NOT (\(skipped))")
        }
        if let isSampled = filter.isSampled {
            require(isSampled ? RandomSample.hasTask : "NOT \(RandomSample.hasTask)")
        }
        if let model = filter.countingModel {
            if filter.isSampled == true { try require(among: db.countedTasks(for: model, in: project.id).map(\.value)) }
            require(
                "t.discarded = 0 AND \(UndrawnTasks.source) = '\(JudgeEvidence.LabelSource.people)'",
                joining: .consensus)
        }
        requireAnswers(of: filter)
        let subject = try filter.subject(in: project)
        requireDifferences(of: filter, in: subject)
        if let source = filter.source { require("c.source = \(bind(source))", joining: .chunk) }
        if let group = filter.group { require("\(Self.group) = \(bind(group))", joining: .chunk, .source) }
        if let label = filter.label, let subject { requireLabel(label, of: subject) }
        if let verdict = filter.verdict, let subject { requireVerdict(verdict, on: subject) }
        if let min = filter.minAgreement { require("\(Self.agreement) >= \(bind(min * 100))", joining: .consensus) }
        if let max = filter.maxAgreement {
            require("\(Self.agreement) < \(bind(max * 100 + 100))", joining: .consensus)
        }
        if let text = filter.text { try requireText(text, usesNumbers: filter.usesNumbers, db: db) }
        for column in filter.columns { requireColumn(column) }
        if try db.exists("SELECT 1 FROM operation WHERE project = $1 AND kind = 'erasure'", project.id) {
            require("NOT \(Privacy.awaitsErasure)")
        }
        if let omitsMarks = filter.omitsMarks { try require(omittedMarks: omitsMarks, in: window, db: db) }
    }

    /// The tasks that people see in lists and counts. One that a moved cut has replaced is only found by its number.
    init(listing filter: TaskFilter, in project: Project, window: Window? = nil, db: any ProjectReading)
        throws(StoreError)
    {
        try self.init(filter, in: project, window: window, db: db)
        guard filter.state == nil || filter.state == .discarded, filter.text?.hasPrefix("#") != true,
            filter.tasks == nil
        else { return }
        require("t.id NOT IN (\(LabelingTask.replaced))")
    }

    static let group = "COALESCE(c.group_name, s.group_name)"
    /// In hundredths of a percent. Null for a label that nobody voted on.
    static let agreement = "d.support * 10000 / NULLIF(d.votes, 0)"
    static let isNotGoldLabel = "d.method <> '\(ConsensusLabel.gold)'"

    /// The `FROM` and `WHERE` clauses. SQLite keeps the order of a `CROSS JOIN`, and PostgreSQL chooses its own.
    var clauses: String {
        var from = "task t"
        var links: [String] = []
        if tables.contains(.chunk) {
            from += " CROSS JOIN chunk c"
            links.append("c.id = t.chunk")
        }
        if tables.contains(.source) {
            from += " CROSS JOIN source s"
            links.append("s.id = c.source")
        }
        if tables.contains(.consensus) {
            // The unary plus keeps SQLite from starting with this table.
            from += " LEFT JOIN consensus d ON d.task = \(dialect.isSQLite ? "+" : "")t.id"
            if !usesGoldLabels { from += " AND \(Self.isNotGoldLabel)" }
        }
        if tables.contains(.annotator) {
            from += " LEFT JOIN account u ON u.id = (SELECT MIN(a.annotator) FROM annotation a WHERE a.task = t.id)"
        }
        return "FROM \(from) WHERE \((links + conditions).joined(separator: " AND "))"
    }

    /// Adds an argument and returns its placeholder.
    mutating func bind(_ value: any SQLConvertible) -> String {
        arguments.append(value)
        return "$\(arguments.count)"
    }

    mutating func join(_ needed: Table...) { tables.formUnion(needed) }

    mutating func require(_ condition: String, joining needed: Table...) {
        conditions.append("(\(condition))")
        tables.formUnion(needed)
    }

    mutating func require(among tasks: [Int64]) {
        // There can be more of them than a statement has placeholders.
        require("t.id IN (\(([0] + tasks.sorted()).map { String($0) }.joined(separator: ", ")))")
    }

    /// The condition that any of the texts contains `part`, in any case.
    mutating func anyOf(_ texts: [String], contains part: String) -> String {
        let pattern = CaselessPattern(part, dialect: dialect)
        let placeholders = pattern.patterns.map { bind($0) }
        let tests = texts.flatMap { text in placeholders.map { "\(text) \(pattern.comparison) \($0)\(pattern.suffix)" }
        }
        return "(\(tests.joined(separator: " OR ")))"
    }

    private mutating func requireAnswers(of filter: TaskFilter) {
        let since = filter.answeredSince.map { bind($0) }
        let before = filter.answeredBefore.map { bind($0) }
        if let since { require("t.answered_at >= \(since)") }
        guard let annotator = filter.annotator else {
            if let before { require("t.answered_at < \(before)") }
            return
        }
        let period = [since.map { " AND a.submitted_at >= \($0)" }, before.map { " AND a.submitted_at < \($0)" }]
        require(
            """
            EXISTS (SELECT 1 FROM annotation a
                    WHERE a.task = t.id AND a.annotator = \(bind(annotator))\(period.compactMap { $0 }.joined()))
            """)
    }

    private mutating func requireText(_ text: String, usesNumbers: Bool, db: any Connection) throws(StoreError) {
        if let words = project.form.commentSearch(in: text) { return requireComment(with: Self.terms(of: words)) }
        let isReference = text.hasPrefix("#")
        let name = isReference ? String(text.dropFirst()) : text
        var named = try db.all("SELECT id FROM task WHERE project = $1 AND item IN ($2, $3)", project.id, name, text)
            .decodeAll(TaskID.self)
        if var id = TaskID(name) {
            // No task has the ID 0.
            if usesNumbers { id = try db.task(numbered: Int(id.value), in: project.id) ?? TaskID(0) }
            named = isReference ? [id] : named + [id]
        }
        namedTasks = named
        let isNamed = named.map { "t.id = \(bind($0))" }
        // Any other text that starts with `#`, such as a hashtag, is searched for.
        if isReference, !named.isEmpty { return require(isNamed.joined(separator: " OR ")) }
        let fields = textColumns() + formTexts()
        let tests = Self.terms(of: text).map { anyOf(fields, contains: $0) }
        guard !tests.isEmpty else { return }
        require((isNamed + [tests.joined(separator: " AND ")]).joined(separator: " OR "), joining: .chunk)
    }

    /// The words and quoted phrases of a search. The longest come first, because they rule out the most tasks.
    static func terms(of text: String) -> [String] {
        let parts = text.split(omittingEmptySubsequences: false) { "\"“”„".contains($0) }.enumerated()
        let terms = parts.flatMap {
            $0.offset % 2 == 1 ? [$0.element] : $0.element.split(whereSeparator: \.isWhitespace)
        }
        .filter { !$0.isEmpty }
        return terms.isEmpty && !text.isEmpty ? [text] : terms.sorted { $0.count > $1.count }.map(String.init)
    }
}

extension String {
    /// The text as a JSON string, with its quotes.
    var jsonLiteral: String {
        var bytes: [UInt8] = []
        bytes.appendJSONString(self)
        return String(decoding: bytes, as: UTF8.self)
    }
}
