package import QuorumCore
package import ServiceRecords

extension ProjectStore {
    package func wording(of project: ProjectID) async throws(StoreError) -> QuestionWording {
        try await read { (db) throws(StoreError) in try db.wording(of: project) }
    }

    /// Returns the guidelines, preceded by what else annotators read beside a task, as Markdown for a model's prompt.
    package func instructions(for project: Project) async throws(StoreError) -> String {
        let wording = try await wording(of: project.id)
        var meanings = project.labels.map { ($0, wording.labelDescriptions[$0] ?? "") }
        if let scale = project.scale {
            meanings = [("\(scale.lowest)", wording.lowestRating), ("\(scale.highest)", wording.highestRating)]
        }
        let list = meanings.filter { !$1.isEmpty }.map { "- \($0): \($1)" }.joined(separator: "\n")
        return [wording.question, list, project.guidelines].filter { !$0.isEmpty }.joined(separator: "\n\n")
    }
}

extension ProjectStore.Transaction {
    func wording(of project: ProjectID) throws(StoreError) -> QuestionWording {
        var wording = QuestionWording()
        if let row = try first(
            "SELECT question, lowest_rating, highest_rating FROM project_wording WHERE project = $1", project)
        {
            (wording.question, wording.lowestRating, wording.highestRating) =
                try row.decode(String.self, String.self, String.self)
        }
        wording.labelDescriptions = try fetchDictionary(
            """
            SELECT d.label, d.description FROM label_description d
            JOIN project_label l ON l.project = d.project AND l.label = d.label WHERE d.project = $1
            """, project)
        return wording
    }

    /// Retired labels keep their descriptions, because neither value lists them.
    func write(_ new: QuestionWording, over old: QuestionWording, of project: ProjectID) throws(StoreError) {
        guard new != old else { return }
        try run(
            """
            INSERT INTO project_wording (project, question, lowest_rating, highest_rating) VALUES ($1, $2, $3, $4)
            ON CONFLICT (project) DO UPDATE SET question = $2, lowest_rating = $3, highest_rating = $4
            """, project, new.question, new.lowestRating, new.highestRating)
        for label in Set(old.labelDescriptions.keys).union(new.labelDescriptions.keys).sorted()
        where old.labelDescriptions[label] != new.labelDescriptions[label] {
            try setDescription(new.labelDescriptions[label], of: label, in: project)
        }
    }

    /// Passes the descriptions of renamed or merged labels on to their successor, after its own and as far as they fit.
    func moveDescriptions(by successors: [String: String], in project: ProjectID) throws(StoreError) {
        var descriptions: [String: String] = try fetchDictionary(
            "SELECT label, description FROM label_description WHERE project = $1", project)
        for (label, successor) in successors.sorted(by: { $0.key < $1.key }) {
            guard let moved = descriptions[label] else { continue }
            try setDescription(nil, of: label, in: project)
            let joined = descriptions[successor].map { $0 == moved ? $0 : "\($0); \(moved)" } ?? moved
            guard joined.unicodeScalars.count <= QuestionWording.maxDescriptionLength else { continue }
            descriptions[successor] = joined
            try setDescription(joined, of: successor, in: project)
        }
    }

    /// The same for a form. It describes only its current labels, so the table keeps what a retired one will need again.
    func moveDescriptions(
        from old: Form, to new: inout Form, by successors: [String: String], in project: ProjectID
    ) throws(StoreError) {
        for (index, question) in old.questions.enumerated() {
            for label in question.labels {
                try setDescription(
                    question.wording.labelDescriptions[label], of: question.qualified(label), in: project)
            }
            new.questions[index].wording.labelDescriptions = [:]
        }
        try moveDescriptions(by: successors, in: project)
        let descriptions: [String: String] = try fetchDictionary(
            "SELECT label, description FROM label_description WHERE project = $1", project)
        for (index, question) in new.questions.enumerated() {
            for label in question.labels {
                new.questions[index].wording.labelDescriptions[label] = descriptions[question.qualified(label)]
            }
        }
    }

    private func setDescription(_ description: String?, of label: String, in project: ProjectID) throws(StoreError) {
        try run("DELETE FROM label_description WHERE project = $1 AND label = $2", project, label)
        guard let description else { return }
        try run(
            "INSERT INTO label_description (project, label, description) VALUES ($1, $2, $3)", project, label,
            description)
    }
}
