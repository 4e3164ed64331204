internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The content of a new version, read from one database snapshot.
struct FrozenContent {
    /// What is needed to finish the version once its rows are written.
    struct Summary: Sendable {
        /// SHA-256 of the version's settings and its examples in order, with their spans, labels, splits and provenance.
        let digest: String
        let parent: VersionID?
        let examples: Int
        let testOrigin: TestOrigin
        let caveats: VersionCaveats
        let judge: VersionJudge?
        /// The ID of the project's latest erasure in the snapshot.
        let lastErasure: Int64
        /// The ID of its latest rename or merge of labels.
        let lastRelabeling: Int64
    }

    let summary: Summary
    let divided: DividedTexts
    /// The number of unanswered tasks that the judge has no verdict for.
    var unjudged: Int { tasks.unjudged }
    private let tasks: SettledTasks
    private let splits: SplitPlan
    private let settings: FrozenSettings

    /// Assigns groups to splits and computes the digest. If the ratios and seed are unchanged, groups keep the splits
    /// that they had in earlier versions, unless a tie or a near duplicate moves them.
    ///
    /// - Throws: `.conflict` when no task is settled.
    init(of request: FreezeRequest, in db: VersionStore.Transaction) throws(StoreError) {
        let preview = try SplitPreview(of: request, in: db)
        try self.init(of: request, preview, splitBy: preview.finalPlan(from: db), in: db)
    }

    init(
        of request: FreezeRequest, _ preview: SplitPreview, splitBy plan: SplitPreview.FinalPlan,
        in db: VersionStore.Transaction
    ) throws(StoreError) {
        var project = try db.project(request.project)
        let (splits, divided) = (plan.splits, plan.divided)
        var tasks = preview.tasks
        var caveats = VersionCaveats(
            omittedModelLabels: tasks.omitModelLabels(evaluatedIn: splits), dividesDuplicates: divided.hasNearDuplicates
        )
        guard tasks.count > 0 || caveats.omittedModelLabels == 0 else {
            throw StoreError(
                .conflict,
                "All of these tasks have a model's label and belong to validation or test, so there is nothing to "
                    + "freeze; have people label them.")
        }
        guard tasks.count > 0 || tasks.withheld == 0 else {
            throw StoreError(
                .conflict,
                "All of these tasks are flagged as private, so there is nothing to freeze; resolve their flags first.")
        }
        guard tasks.count > 0 || request.filter == nil else {
            throw StoreError(.conflict, "No settled task matches the filter, so there is nothing to freeze; widen it.")
        }
        guard tasks.count > 0 else {
            throw StoreError(
                .conflict, "No task in the project is settled yet, so there is nothing to freeze; label some first.")
        }
        project = project.withLabels(
            project.form.labels + (try db.retiredLabels(of: project, usedBy: tasks)))
        var evaluated = 0
        var digest = NetstringDigest()
        digest.add(project, request)
        preview.judge?.add(to: &digest)
        let languages = try db.changedLanguages(in: project.id)
        try tasks.read(from: db) { (page, _) throws(StoreError) in
            for task in page {
                let split = splits.split(of: task)
                if split != .train { evaluated += 1 }
                task.add(to: &digest, split: split)
                if let language = languages[task.sourceSHA256] { digest.add("language", language) }
            }
        }
        let origin = tasks.evaluation.origin(of: evaluated, in: splits)
        if evaluated > 0 || request.ratios.validation + request.ratios.test > 0 {
            caveats.sampleGaps = tasks.evaluation.sampleGaps(in: splits)
        }
        if !tasks.evaluation.predicted.isEmpty { caveats.lostBounds = try db.lostBounds(in: project).keys.sorted() }
        try db.distinguish(&digest, asSnapshot: request.isSnapshot, in: project.id)
        try db.distinguish(&digest, claiming: origin, caveats, in: project.id)
        summary = Summary(
            digest: digest.hexadecimal, parent: preview.parent, examples: tasks.count, testOrigin: origin,
            caveats: caveats, judge: preview.judge,
            lastErasure: try db.lastErasure(in: project.id), lastRelabeling: try db.lastRelabeling(in: project.id))
        self.tasks = tasks
        self.splits = splits
        self.divided = divided
        settings = try db.settings(of: project)
    }

    /// Writes the content in batches, so that other writers can run in between.
    func write(to version: VersionID, from db: VersionStore.Transaction, over store: VersionStore) throws(StoreError) {
        try store.writeFromRead { [settings] (db) throws(StoreError) in try db.insert(settings, of: version) }
        for names in tasks.storedGroupNames.batches(of: SettledTasks.pageSize) {
            let rows = names.map { [version.sql, $0.sql, (splits.groups[$0] ?? .train).rawValue.sql] }
            try store.writeFromRead { (db) throws(StoreError) in
                try db.insert(rows, into: "version_group", ["version", "group_name", "split"])
            }
        }
        try tasks.read(from: db) { (page, first) throws(StoreError) in
            try store.writeFromRead { [splits] (db) throws(StoreError) in
                try db.insert(page, at: first, splits: splits, into: version)
            }
        }
    }
}

extension NetstringDigest {
    /// Adds the project settings and split parameters that identify a version.
    fileprivate mutating func add(_ project: Project, _ request: FreezeRequest) {
        add(
            "quorum.version/2", project.name, project.kind.rawValue, project.guidelines, project.policy.fingerprint,
            String(project.policy.normalisation.rawValue), String(request.ratios.train),
            String(request.ratios.validation), String(request.ratios.test), String(request.seed),
            String(project.labels.count))
        for label in project.labels { add(label) }
        if let scale = project.scale { add("scale", String(scale.lowest), String(scale.highest)) }
        if let form = project.form.withoutWording.storedJSON { add("form", form) }
        if request.keepsSplits { add("imported splits") }
    }
}

extension VersionStore.Transaction {
    /// Keeps freezing from returning a snapshot for a listed version, or the reverse. The snapshots of Quorum 1.2.0 have
    /// the digests of ordinary versions.
    fileprivate func distinguish(_ digest: inout NetstringDigest, asSnapshot isSnapshot: Bool, in project: ProjectID)
        throws(StoreError)
    {
        if isSnapshot {
            digest.add("snapshot")
        } else if let existing = try version(of: project, digest: digest.hexadecimal),
            try !listedVersions(in: project).contains(existing.id)
        {
            digest.add("listed")
        }
    }

    /// Changes a digest if the version that has it says other things about the same rows. Freezing would otherwise
    /// return that version, with a promise that no longer holds.
    fileprivate func distinguish(
        _ digest: inout NetstringDigest, claiming origin: TestOrigin, _ caveats: VersionCaveats,
        in project: ProjectID
    ) throws(StoreError) {
        func claims(_ origin: TestOrigin?, _ caveats: VersionCaveats) -> [String] {
            [String(origin == .sample), String(caveats.omittedModelLabels)] + caveats.lostBounds.map(\.description)
        }
        guard let existing = try version(of: project, digest: digest.hexadecimal),
            let earlier = try self.caveats(in: project)[existing.id],
            claims(existing.testOrigin, earlier) != claims(origin, caveats)
        else { return }
        for claim in claims(origin, caveats) { digest.add("claim", claim) }
    }

    /// Returns the retired labels that occur in the tasks' labels or votes, by name.
    fileprivate func retiredLabels(of project: Project, usedBy tasks: SettledTasks) throws(StoreError) -> [String] {
        let retired = try projectLabels(of: project.id).retired.keys
        guard !retired.isEmpty else { return [] }
        var used: Set<String> = []
        try tasks.read(from: self) { (page, _) throws(StoreError) in
            for answer in Set(page.flatMap { [$0.label.text] + $0.answers.map(\.text) }) {
                used.formUnion(project.question.labels(in: answer))
            }
        }
        return used.intersection(retired).sorted()
    }

    /// The parent of a new version, and the splits that its groups must keep.
    ///
    /// A group keeps its split from the latest version that has it and has the same ratios, seed and choice about
    /// imported splits, however long ago that was.
    /// The parent is the latest version with the same filter or none. Both are listed versions, except that a snapshot
    /// with splits of its own keeps those of earlier snapshots.
    func ancestry(
        of request: FreezeRequest, groups: Set<String>
    ) throws(StoreError) -> (parent: VersionID?, splits: [String: Split]) {
        var parent: VersionID?
        var splits: [String: Split] = [:]
        var unplaced = groups
        let listed = try listedVersions(in: request.project)
        let inheritsFromListed = request.training?.followsProject ?? true
        for row in try all(
            """
            SELECT \(DatasetVersion.columns), v.seed, v.task_filter, v.keeps_splits FROM version v
            WHERE v.project = $1 AND v.unfinished = 0 ORDER BY v.id DESC
            """, request.project)
        {
            let (version, seed, filter, keepsSplits) = try row.decode(
                DatasetVersion.self, String.self, String?.self, Bool.self)
            let isListed = listed.contains(version.id)
            if parent == nil, isListed, filter == nil || filter == request.filter?.json { parent = version.id }
            guard isListed == inheritsFromListed else { continue }
            guard version.ratios == request.ratios, UInt64(seed) == request.seed, keepsSplits == request.keepsSplits
            else { continue }
            let placed = "SELECT group_name, split FROM version_group WHERE version = $1"
            // Older versions usually lack only a few new groups, which are quicker to look up than to read past.
            // Beyond ASCII, a lookup would miss a name's other normalisation forms.
            let rows =
                try unplaced.count < version.exampleCount / 4
                && unplaced.allSatisfy({ $0.utf8.allSatisfy(UTF8.isASCII) })
                ? query(Array(unplaced), after: [version.id]) { "\(placed) AND group_name IN \($0)" }
                : all(placed, version.id)
            for row in rows {
                let (group, split) = try row.decode(String.self, Split.self)
                if unplaced.remove(group) != nil { splits[group] = split }
            }
        }
        return (parent, splits)
    }

    fileprivate func insert(_ tasks: [SettledTask], at first: Int, splits: SplitPlan, into version: VersionID)
        throws(StoreError)
    {
        let form = try tasks.isEmpty ? nil : storedForm(ofTask: tasks[0].label.task)
        try insert(
            tasks.enumerated().map { offset, task in
                let label = task.label
                return [
                    version.sql, (first + offset).sql, label.task.sql, task.group.sql, label.text.sql, label.key.sql,
                    label.support.sql, label.votes.sql, label.method.sql, label.decidedAt.sql,
                    splits.ownSplit(of: task).map(\.rawValue).sql, task.revealedQuestions(of: form).sql,
                    task.isVerdict.sql,
                ]
            }, into: "version_example",
            [
                "version", "ordinal", "task", "group_name", "label", "answer_key", "support", "votes", "method",
                "decided_at", "split", "questions", "is_verdict",
            ])
        for (table, column, evidence) in [
            ("version_vote", "annotation", \SettledTask.answers),
            ("version_adjudication", "adjudication", \.decisions),
            ("version_prediction", "prediction", \.predictions),
        ] {
            let rows = tasks.flatMap { task in task[keyPath: evidence].map { [version.sql, $0.id.sql] } }
            try insert(rows, into: table, ["version", column])
        }
    }
}

extension QuorumPolicy {
    /// The policy as it appears in a version's digest. The default match rule, whole answers, is omitted.
    fileprivate var fingerprint: String {
        switch match {
        case .answer: description
        case .median: "\(description) by \(match.rawValue) within \(tolerance)"
        case .overlap:
            "\(description) by \(match.rawValue) from \(overlap)" + (similarity > 0 ? " resembling \(similarity)" : "")
        default: "\(description) by \(match.rawValue)"
        }
    }
}
