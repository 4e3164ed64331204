internal import Consensus
internal import LabelStore
internal import QuorumCore

/// The columns of a form's fields and questions.
struct FormColumns {
    let view: FormView
    let content: ExportSchema.Content

    /// All but a main recording, and those that the columns of a single question repeat.
    ///
    /// - Parameter embedsFiles: Whether a cell holds a file, or its path.
    func fields(embedsFiles: Bool) -> [ExportColumn] {
        let repeated =
            view.question.map { ($0.kind.hasTextPair ? $0.options : []) + [view.passageField?.name].compactMap { $0 } }
            ?? []
        return view.form.fieldsOfCells
            .filter { !repeated.contains($0.name) && (content.hasFieldFiles || !$0.type.isFile) }
            .map { $0.type.isFile ? files(of: $0, areEmbedded: embedsFiles) : texts(of: $0) }
    }

    var questions: [ExportColumn] { view.form.questions.flatMap { $0.isVoted ? voted($0) : [comments($0)] } }

    var comments: [ExportColumn] {
        view.form.questions.filter { !$0.isVoted && $0.each == nil }.map(comments)
            .appending(view.form.commentsOnShuffledOptions.filter { $0.each == nil }.map(shownOrder))
    }

    var shownOrders: [ExportColumn] { view.form.commentsOnShuffledOptions.map(shownOrder) }

    /// What labels imply: the track of a segment's row, and each ranking as one flat list, which Croissant can describe.
    var derived: [ExportColumn] {
        guard view.question?.each == nil else {
            let meaning = "the segment's label, or its speaker's name within the task"
            return [ExportColumn("track", .string, meaning) { ColumnValue($0.example.utterance?.track) }]
        }
        return view.questions.filter { $0.kind == .ranking }.map { question in
            column("_ranks", of: question, .list(of: .int64), "the tier of each option, from 1 for the best") { task in
                task.answer[question].map { label -> ColumnValue? in
                    label.flatMap(question.ranking).map { .list($0.places.map { ColumnValue($0 + 1) }) }
                }
            }
        }
    }

    private func texts(of field: FormField) -> ExportColumn {
        let item = field.type == .chat ? ChatMessage.listType(with: content.turnMembers) : .string
        let type = field.isList ? ColumnType.list(of: item) : item
        return ExportColumn(field.name, type, meaning(of: field)) {
            ColumnValue(json: $0.example.task.fields.values[field.name], as: type)
        }
    }

    private func files(of field: FormField, areEmbedded: Bool) -> ExportColumn {
        let item: ColumnType = !areEmbedded ? .string : field.type == .image ? .image : .audio(sampleRate: nil)
        let meaning = meaning(of: field) + (areEmbedded ? "" : "; paths are relative to this folder")
        return ExportColumn(field.name, field.isList ? .list(of: item) : item, meaning) { record in
            let cells = record.example.task.fields.files(in: field).map { stored -> ColumnValue in
                guard let file = record.files.first(where: { $0.stored == stored }) else { return .null }
                return areEmbedded ? .file(file.bytes, path: file.name) : .string(file.path)
            }
            return field.isList ? .list(cells) : cells.first ?? .null
        }
    }

    private func meaning(of field: FormField) -> String {
        "shown to the annotators" + (field.title.isEmpty ? "" : " as \"\(Markdown.escaped(field.title))\"")
    }

    private func voted(_ question: QuestionSettings) -> [ExportColumn] {
        let type = ColumnType(question.question.valueType)
        let name = Markdown.code(question.name)
        let support = question.tolerantSupport(of: name) ?? "the votes for \(name), or for its weakest part"
        let columns = [
            column("", of: question, type, question.meaning) { task in
                task.standings(of: question).map { $0?.label.map { ColumnValue(answer: $0, as: type) } }
            },
            column("_support", of: question, .int64, support) { task in
                task.standings(of: question).map { $0.map { ColumnValue($0.support) } }
            },
            column("_votes", of: question, .int64, "the number of answers when \(name) was decided") { task in
                task.standings(of: question).map { $0.map { ColumnValue($0.votes) } }
            },
        ]
        guard question.kind == .rating else { return columns }
        let mean = column("_mean", of: question, .float64, "the mean of all ratings for \(name)") { task in
            zip(task.standings(of: question), task.votes(on: question)).map { standing, votes -> ColumnValue? in
                let ratings = votes.compactMap { Double($0.key) }
                guard standing?.label != nil, !ratings.isEmpty else { return nil }
                return .float64(ratings.reduce(0, +) / Double(ratings.count))
            }
        }
        return columns + [mean]
    }

    private func comments(_ question: QuestionSettings) -> ExportColumn {
        column("", of: question, .list(of: .string), "what people wrote, which nobody voted on") { task in
            task.comments(on: question).enumerated().map { element, texts -> ColumnValue? in
                let isActive = task.answer.asks(question, about: element, of: task.view.form)
                return texts.isEmpty && !isActive ? nil : .list(texts.map(ColumnValue.string))
            }
        }
    }

    private func shownOrder(_ comment: QuestionSettings) -> ExportColumn {
        let meaning = "for each text in \(Markdown.code(comment.name)), the order in which its author saw the options"
        return column("_shown_order", of: comment, .list(of: .string), meaning) { task in
            task.shownOrders(ofCommentsOn: comment).map { orders -> ColumnValue? in
                .list(orders.map { ColumnValue.string($0.joined(separator: ", ")) })
            }
        }
    }

    /// A column with one value, or with a list of them if the question has `each`. Without any, the cell is null.
    private func column(
        _ suffix: String, of question: QuestionSettings, _ type: ColumnType, _ meaning: String,
        values: @escaping @Sendable (FormTask) -> [ColumnValue?]
    ) -> ExportColumn {
        let part = question.isAboutCalls ? "tool call" : "part"
        let scope = question.each.map { "for each \(part) of \(Markdown.code($0)), " } ?? ""
        return ExportColumn(question.name + suffix, question.each == nil ? type : .list(of: type), scope + meaning) {
            record in
            let cells = values(record.example.task)
            guard let first = cells.compactMap({ $0 }).first else { return .null }
            return question.each == nil ? first : .list(cells.map { $0 ?? .null })
        }
    }
}
