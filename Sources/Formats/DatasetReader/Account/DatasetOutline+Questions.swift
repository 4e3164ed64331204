extension DatasetOutline {
    /// Fewer images beside a table are figures.
    private static let minMediaFiles = 50

    /// All questions about the files and, for a folder that nobody has described, about the roles of the columns.
    ///
    /// - Parameter hasImages: Whether the examples have images.
    package func questions(hasImages: Bool) -> [ReadingQuestion] {
        let aboutRoles = account.proposal == nil ? [] : [inputQuestion, targetQuestion].compactMap(\.self)
        return account.questions + account.questionsAboutUnread
            + questionsAboutMedia(usesMedia: hasRecordings || hasImages) + aboutRoles
    }

    private func questionsAboutMedia(usesMedia: Bool) -> [ReadingQuestion] {
        let count = account.unread.filter { $0.reason == .media }.reduce(0) { $0 + $1.count }
        guard usesMedia else {
            return count < Self.minMediaFiles ? [] : [ReadingQuestion(topic: .media, detail: "\(count)")]
        }
        // Beside images and recordings, even a small file may hold all labels or splits.
        let beside = account.unread.filter { [.annotation, .noSplit, .unsupported].contains($0.reason) }
        guard account.rowsAreFiles, !roles.textIsAnswer, !beside.isEmpty, account.missedFiles.isEmpty else { return [] }
        return [ReadingQuestion(topic: .annotations, files: beside.map(\.path))]
    }

    /// Asks about the columns of sentences that stand before the target, but whose names say nothing about their role.
    private var inputQuestion: ReadingQuestion? {
        guard roles.input.isEmpty, roles.target.isEmpty else { return nil }
        let names = splits[0].columnNames
        let targets =
            roles.schema.target.filter { $0.role != .other }.map(\.source) + [roles.label?.column].compactMap(\.self)
        let end = names.lastIndex(where: targets.contains) ?? names.count
        let unplaced = names[..<end].filter(roles.schema.unplacedTexts.contains)
        return unplaced.isEmpty ? nil : ReadingQuestion(topic: .input, columns: unplaced)
    }

    /// Asks if no column is simply called the label, but the names of several, or of an unused one, speak of a label.
    private var targetQuestion: ReadingQuestion? {
        guard roles.target.isEmpty, roles.label?.choice != .given, !roles.disabled.contains(.label),
            roles.schema.target.isEmpty, !roles.textIsAnswer, votesOrigin == nil
        else { return nil }
        let label = roles.label?.column
        guard label.map({ !RoleNames.genericLabels.contains(ColumnName.snakeCased($0)) }) ?? true else { return nil }
        let others = splits[0].columnNames.filter { name in
            name != label && !roles.ignored.contains(name) && !roles.isProbability(name)
                && (RoleNames.suggestsTarget(name) || roles.schema.rivalTargets.contains(name))
        }
        guard !others.isEmpty, label.map(RoleNames.suggestsTarget) != true || roles.label?.choice == .byName else {
            return nil
        }
        return ReadingQuestion(
            topic: .target, columns: [label].compactMap(\.self) + others,
            detail: label.map { "'\($0)' was taken." } ?? "None was taken.")
    }
}
