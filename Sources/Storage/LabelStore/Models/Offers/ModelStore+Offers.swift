package import QuorumCore
package import ServiceRecords

/// The number of tasks that are read at a time.
private let pageSize = 2000

/// All that an offer for one model is computed from, from one snapshot.
package struct OfferEvidence: Sendable {
    package let project: Project
    package let sample: LabeledSample
    package let predictions: SamplePredictions
    /// How many units of each size the sample was drawn from, without the deleted tasks.
    package let unitsBySize: [Int: Int]
    /// The wrong labels that the acceptances so far may have.
    package let spentErrors: Int
    package let lastPrediction: PredictionID
    fileprivate let lastTask: TaskID
    fileprivate let stamp: String
}

extension ModelStore {
    /// Returns nil if the project has no sample.
    ///
    /// - Complexity: O(*n* log *n*) for *n* tasks.
    package func offerEvidence(for model: String, in id: ProjectID) async throws(StoreError) -> OfferEvidence? {
        try await read { (db) throws(StoreError) in
            let project = try db.project(id)
            guard let sample = try db.labeledSample(of: id) else { return nil }
            let lastTask = sample.members.last?.task ?? TaskID(0)
            return try OfferEvidence(
                project: project, sample: sample, predictions: db.samplePredictions(by: model, in: project),
                unitsBySize: db.fetchDictionary(
                    """
                    SELECT size, COUNT(*) FROM (
                        SELECT COUNT(*) AS size FROM task t CROSS JOIN chunk c CROSS JOIN source s
                        WHERE t.project = $1 AND c.id = t.chunk AND s.id = c.source AND NOT \(RandomSample.excludesTask)
                        GROUP BY \(sample.settings.unit.column)) units
                    GROUP BY size
                    """, id),
                spentErrors: db.spentErrors(in: project),
                lastPrediction: db.fetchOne("SELECT COALESCE(MAX(id), 0) FROM prediction"),
                lastTask: lastTask, stamp: db.offerStamp(of: project, sample, through: lastTask))
        }
    }

    /// Returns the number of a look at the sample. One at the same evidence as an earlier look has that one's number.
    ///
    /// - Parameter records: Whether to count it. If not, the number is what it would get.
    package func look(at evidence: [String], in project: ProjectID, records: Bool) async throws(StoreError) -> Int {
        var hasher = NetstringDigest()
        for text in evidence { hasher.add(text) }
        let digest = hasher.hexadecimal
        return try await writeUnmarked { (db) throws(StoreError) in
            try db.lockProject(project)
            let earlier: Int? = try db.fetchFirst(
                "SELECT number FROM sample_look WHERE project = $1 AND evidence = $2", project, digest)
            if let earlier { return earlier }
            let number = try db.lookCount(in: project) + 1
            if records {
                try db.run(
                    "INSERT INTO sample_look (project, number, evidence) VALUES ($1, $2, $3)", project, number, digest)
            }
            return number
        }
    }

    /// Returns the selected predictions of the tasks that wait, by their labels. It spares the groups that the latest
    /// version of all tasks, or a filtered one since, has in validation and test.
    ///
    /// A group's limit counts its selected tasks whether or not they wait, so no later call takes others instead.
    package func waitingPredictions(
        _ selection: Offer.Selection, in project: Project
    ) async throws(StoreError) -> [String: [PredictionID]] {
        guard let threshold = selection.threshold else { return [:] }
        return try await read { (db) throws(StoreError) in
            let labels = try db.projectLabels(of: project.id)
            var found: [String: [PredictionID]] = [:]
            var taken: [String: Int] = [:]
            let spared = try Set(
                db.all(
                    """
                    SELECT group_name FROM version_group
                    WHERE split <> 'train' AND version IN (\(ListedVersions.current()))
                    """, project.id
                ).decodeAll(String.self))
            var after = TaskID(0)
            while let last = try db.taskIDs(in: project.id, after: after, limit: pageSize).last {
                for var row in try db.all(
                    """
                    SELECT t.id, p.id, p.label, \(SettledTasks.group), CASE WHEN \(Acceptance.mayTakeTask) THEN 1 ELSE 0 END
                    FROM task t CROSS JOIN prediction p CROSS JOIN chunk c CROSS JOIN source s
                    WHERE t.project = $1 AND t.id > $2 AND t.id <= $3 AND t.chunk <> 0 AND t.sample = 0
                        AND \(Prediction.thresholdScore) >= $5
                        AND p.id = (SELECT MAX(q.id) FROM prediction q WHERE q.task = t.id AND q.model = $4 AND q.id <= $6)
                        AND p.id >= $7 AND c.id = t.chunk AND s.id = c.source
                    ORDER BY t.id
                    """, project.id, after, last, selection.model, threshold, selection.lastPrediction,
                    selection.firstPrediction)
                {
                    let task: TaskID = try row.next()
                    let prediction: PredictionID = try row.next()
                    let label: String = try row.next()
                    let group: String = try row.next()
                    let waits: Bool = try row.next()
                    if let limit = selection.groupLimit {
                        guard taken[group, default: 0] < limit else { continue }
                        taken[group, default: 0] += 1
                    }
                    guard waits, !spared.contains(group),
                        try db.isAcceptable(label, for: task, in: project, labels: labels)
                    else { continue }
                    found[label, default: []].append(prediction)
                }
                after = last
            }
            return found
        }
    }

    package func addOffer(
        _ selection: Offer.Selection, on terms: Offer.Terms, labels: [String: Offer.LabelCounts],
        support: BoundSupport, from evidence: OfferEvidence, by manager: UserID, at: Timestamp
    ) async throws(StoreError) -> Offer {
        let project = evidence.project.id
        return try await write { (db) throws(StoreError) in
            let id: OfferID = try db.fetchOne(
                """
                INSERT INTO offer (project, model, threshold, group_limit, first_prediction, last_prediction, budget, look,
                    project_tasks, sample_size, is_declared, max_errors, stamp, last_task, spare_errors, choices, created_at)
                VALUES (\(placeholders(17))) RETURNING id
                """, project, selection.model, selection.threshold, selection.groupLimit, selection.firstPrediction,
                selection.lastPrediction,
                terms.budget, terms.look, terms.projectTasks, terms.sampleSize, terms.isDeclared, terms.maxErrors,
                evidence.stamp, evidence.lastTask, support.spareErrors, terms.choices, at)
            _ = try db.query(support.predictions, after: [id]) {
                """
                INSERT INTO offer_prediction (offer, prediction)
                SELECT CAST($1 AS BIGINT), id FROM prediction WHERE id IN \($0)
                """
            }
            try db.insert(
                labels.map { [id.sql, $0.sql, $1.tasks.sql, $1.compared.sql, $1.wrong.sql] }, into: "offer_label",
                ["offer", "label", "tasks", "compared", "wrong"])
            db.audit(
                "offer.made", "project \(project)", detail: "offer \(id), budget \(terms.budget), look \(terms.look)",
                by: manager, at: at)
            return try db.offer(id, in: project)
        }
    }

    package func offer(_ id: OfferID, in project: ProjectID) async throws(StoreError) -> Offer {
        try await read { (db) throws(StoreError) in try db.offer(id, in: project) }
    }

    /// Returns the project's latest offers, newest first, and the number of looks so far.
    package func offers(in project: ProjectID, limit: Int) async throws(StoreError) -> (offers: [Offer], looks: Int) {
        try await read { (db) throws(StoreError) in
            let ids: [OfferID] = try db.fetchAll(
                "SELECT id FROM offer WHERE project = $1 ORDER BY id DESC LIMIT $2", project, limit)
            return try (db.offers(ids, in: project), db.lookCount(in: project))
        }
    }
}

extension ModelStore.Transaction {
    /// - Throws: `.conflict` unless the offer's promise holds beside the project's other acceptances.
    func requireAcceptable(_ id: OfferID, in project: ProjectID) throws(StoreError) {
        try lockProject(project)
        let offer = try self.offer(id, in: project)
        guard offer.isCurrent else {
            throw StoreError(
                .conflict, "The sample, the labels or the model have changed since this offer; ask for a new one.")
        }
        let errors = try spentErrors(in: self.project(project), except: id) + offer.terms.maxErrors
        guard Double(errors) <= offer.terms.budget * Double(offer.terms.projectTasks) else {
            throw StoreError(
                .conflict, "Other labels have been accepted since this offer; undo them or ask for a new offer.")
        }
    }

    fileprivate func offer(_ id: OfferID, in project: ProjectID) throws(StoreError) -> Offer {
        try offers([id], in: project)[0]
    }

    fileprivate func offers(_ ids: [OfferID], in id: ProjectID) throws(StoreError) -> [Offer] {
        guard !ids.isEmpty else { return [] }
        let project = try self.project(id)
        let sample = try labeledSample(of: id)
        let lost = try lostBounds(in: project)
        return try ids.map { (id) throws(StoreError) in
            var offer = try self.offer(id, in: project, comparedWith: sample)
            offer.lostBound = lost[id]
            return offer
        }
    }

    private func offer(_ id: OfferID, in project: Project, comparedWith sample: LabeledSample?) throws(StoreError)
        -> Offer
    {
        var offer: Offer = try fetchOne(
            "SELECT \(Offer.columns) FROM offer f WHERE f.id = $1 AND f.project = $2", id, project.id,
            or: StoreError(.notFound, "The project has no offer \(id)."))
        if let sample {
            offer.isCurrent = try offer.stamp == offerStamp(of: project, sample, through: offer.lastTask)
        }
        if offer.isCurrent, BuiltInModel.version(named: offer.selection.model) != nil {
            offer.isCurrent = try keptBuiltInModels(in: project.id).contains(offer.selection.model)
        }
        for var row in try all("SELECT label, tasks, compared, wrong FROM offer_label WHERE offer = $1", id) {
            var counts = Offer.LabelCounts()
            let label: String = try row.next()
            counts.tasks = try row.next()
            counts.compared = try row.next()
            counts.wrong = try row.next()
            offer.labels[label] = counts
        }
        return offer
    }

    fileprivate func offerStamp(of project: Project, _ sample: LabeledSample, through last: TaskID) throws(StoreError)
        -> String
    {
        var digest = NetstringDigest()
        try digest.add(
            project.form.withoutWording.storedJSON ?? "", String(lastRelabeling(in: project.id)),
            String(sample.settings.revision))
        for label in project.labels.sorted() { digest.add(label) }
        for member in sample.members where member.task <= last {
            digest.add(member.task.description, member.gap?.rawValue ?? "", member.label ?? "")
        }
        return digest.hexadecimal
    }

    fileprivate func lookCount(in project: ProjectID) throws(StoreError) -> Int {
        try fetchOne("SELECT COUNT(*) FROM sample_look WHERE project = $1", project)
    }

    /// The bounds of the accepted offers, and every accepted label that has no bound or has lost it.
    fileprivate func spentErrors(in project: Project, except other: OfferID = OfferID(0)) throws(StoreError) -> Int {
        let lost = try lostBounds(in: project)
        var bounds: [OfferID: Int] = try fetchDictionary(
            "SELECT f.id, f.max_errors FROM offer f WHERE f.project = $1 AND \(Offer.isAccepted)", project.id)
        bounds = bounds.filter { lost[$0.key] == nil }
        let labels: [OfferID: Int] = try fetchDictionary(
            """
            SELECT COALESCE(CASE WHEN x.undone_at IS NULL THEN x.offer END, 0), COUNT(*)
            FROM acceptance x CROSS JOIN acceptance_task c
            WHERE x.project = $1 AND c.acceptance = x.id AND c.outcome = 'accepted' GROUP BY 1
            """, project.id)
        let unbounded = labels.filter { bounds[$0.key] == nil }.values.reduce(0, +)
        return unbounded + bounds.filter { $0.key != other }.values.reduce(0, +)
    }
}
