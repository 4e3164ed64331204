internal import QuorumCore
internal import ServiceRecords

extension ProjectStore.Transaction {
    /// Refuses a form that the project's tasks cannot fill.
    ///
    /// Only an import converts chats and stores files, so a column that was no field can only become a text.
    func checkTasks(of project: ProjectID, fill new: Form, after old: Form) throws(StoreError) {
        guard new != old,
            try exists("SELECT 1 FROM source WHERE project = $1 AND state <> 'failed' LIMIT 1", project)
        else {
            return
        }
        func refusal(_ reason: Message) -> StoreError {
            StoreError(
                .invalid,
                "The project's tasks do not fit this form: \(reason). Import them into a new project instead.",
                field: "form.fields")
        }
        var old = old
        if old.hasPair, !new.hasPair { throw refusal("the prompt and the two texts of a comparison must stay") }
        if old.soleMedium == nil, new.soleMedium != nil {
            let isOther = new.medium == .audio ? "c.text IS NOT NULL" : "c.text IS NULL"
            guard
                try !exists(
                    "SELECT 1 FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.project = $1 AND \(isOther) LIMIT 1",
                    project)
            else { throw refusal("their main field cannot change") }
            if new.medium == .audio { old.fields[0] = new.fields[0] }
        }
        guard new.fields[0].name == old.fields[0].name, new.fields[0].holdsValues(of: old.fields[0]) else {
            throw refusal("their main field cannot change")
        }
        let added = new.fields.filter { old[field: $0.name].map($0.holdsValues) != true }
        if let field = added.first(where: { !$0.type.isText }) {
            throw refusal("\"\(field.name)\" was not imported as \(field.type.rawValue)")
        }
        func references(_ form: Form) -> [[String?]] {
            form.questions.map {
                [$0.on, $0.each, $0.role, $0.prefill, $0.kind.optionCounts?.description, "\($0.isAboutCalls)"]
                    + $0.options.map(Optional.some)
            }
        }
        guard !added.isEmpty || references(new) != references(old) else { return }
        var last: Int64? = 0
        while let after = last {
            last = nil
            for row in try all(
                """
                SELECT t.id, c.text, c.metadata, \(TextPair.columns) FROM task t JOIN chunk c ON c.id = t.chunk
                WHERE t.project = $1 AND t.id > $2 ORDER BY t.id LIMIT 1000
                """, project, after)
            {
                let (task, text, metadata, pair) = try row.decode(
                    Int64.self, String?.self, String?.self, TextPair?.self)
                let values = TaskFields(of: new, text: text, metadata: metadata, pair: pair).values
                if let field = added.first(where: { !$0.takesAsText(values[$0.name]) }) {
                    throw refusal(
                        "\"\(field.name)\" of task \(task) is no \(Message(field.isList ? "list of texts" : "text"))")
                }
                if let fault = new.fault(in: values) {
                    throw refusal("\"\(fault.field)\" of task \(task): \(fault.message.withoutFix)")
                }
                last = task
            }
        }
    }
}

extension FormField {
    fileprivate func takesAsText(_ value: JSONTree?) -> Bool {
        guard let value else { return true }
        guard let items = isList ? value.elements : [value] else { return false }
        return items.count <= Form.maxElements && items.allSatisfy { $0.text != nil }
    }
}
