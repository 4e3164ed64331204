internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The checks of the family `reading`, which say that the other checks may have judged the wrong data.
///
/// They need not be chosen, and are in a report only if they find something.
enum ReadingCheck: String, CaseIterable, Check {
    case files, choices, lines

    /// The share of a dataset's bytes that may stay unread.
    private static let maxUnreadShare = 0.1
    /// Fewer images beside a table are figures.
    private static let minMediaFiles = 50

    /// The kind of finding for a file that could as well be read in another way.
    static let alternativesKind = "alternatives"

    static let ids = Set(allCases.map(\.id))

    var traits: Set<CheckTrait> { [] }

    var id: String { "reading." + rawValue }
    var approach: CheckApproach { .search }
    var advice: String { "Check what was read. Name the files, or correct them, and measure again." }

    var title: String {
        switch self {
        case .files: "Unread data"
        case .choices: "Uncertain reading"
        case .lines: "Lines left out"
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome { outcome(data) }

    func outcome(_ data: some MeasurementContext) -> CheckOutcome {
        .measured(Measurement(symptoms(data), otherwise: "all was read", exampleLimit: 0))
    }

    func symptoms(_ data: some MeasurementContext) -> [Symptom] {
        switch self {
        case .files: unreadData(data.outline) + unreadParts(data.outline.account)
        case .choices: doubts(data.outline) + renamedColumns(data)
        case .lines: data.settings.declared == nil ? [] : Self.linesLeftOut(data.outline.account)
        }
    }

    private func unreadData(_ outline: DatasetOutline) -> [Symptom] {
        let account = outline.account
        let unread = account.unread.filter(\.reason.mayHoldExamples).sorted { $0.bytes > $1.bytes }
        let bytes = unread.reduce(0) { $0 + $1.bytes }
        let share = Double(bytes) / Double(max(1, bytes + account.readBytes))
        guard share > Self.maxUnreadShare else { return [] }
        return [
            Symptom(
                kind: "unread", verdict: .fail,
                summary: "\(Wording.percent(share)) of the data was not read: \(Self.names(unread))",
                advice: "The other results cover only what was read. Name the files of each split with "
                    + "\(option: .train), \(option: .validation) and \(option: .test).",
                values: .init(["bytes": .integer(bytes), "read_bytes": .integer(account.readBytes)]),
                findings: [Finding(verdict: .fail, size: .init(Double(unread.count), unit: "files"))])
        ]
    }

    private func unreadParts(_ account: ReadingAccount) -> [Symptom] {
        account.omissions.map { omission in
            Symptom(
                kind: "parts", verdict: .fail, summary: "\(omission.path): \(omission.message)",
                advice: "The other results cover only what was read. Choose one part, or save each as a file.")
        }
    }

    private func doubts(_ outline: DatasetOutline) -> [Symptom] {
        let account = outline.account
        var doubts = account.doubts.map { (kind: Self.alternativesKind, text: $0) }
        let versions = account.unread.filter { $0.reason == .otherVersion }
        if !versions.isEmpty {
            let choice = "to measure them instead, name them with \(option: .train) and \(option: .test)"
            doubts.append(("versions", "other versions of the files were left out: \(Self.names(versions)); \(choice)"))
        }
        // A test set is often less than a tenth of the data.
        let ofSplits = account.unread.filter { file in
            let name = String(file.path.split(separator: "/").last ?? "")
            return [.larger, .otherRows, .sameColumns, .otherColumns].contains(file.reason)
                || file.reason == .unsupported && SplitName.of(name) != nil
        }
        if !ofSplits.isEmpty, !account.rowsAreFiles, unreadData(outline).isEmpty {
            let choice = "convert them if necessary, and name them with \(option: .train) and \(option: .test)"
            doubts.append(("splits", "files that may hold a split were left out: \(Self.names(ofSplits)); \(choice)"))
        }
        let media = account.unread.filter { $0.reason == .media }
        let usesMedia = outline.hasRecordings || !outline.pictureParts.isEmpty
        if case let count = media.reduce(0, { $0 + $1.count }), count >= Self.minMediaFiles, !usesMedia {
            let text =
                "\(Wording.count(count)) images or recordings were not opened, because no column has their paths; "
                + "add one, or name their folders with \(option: .train) and \(option: .test)"
            doubts.append(("media", text))
        }
        // Beside images and recordings, even a small file may hold all labels or splits.
        let beside = account.unread.filter { [.annotation, .noSplit, .unsupported].contains($0.reason) }
        if account.rowsAreFiles, usesMedia, !outline.roles.textIsAnswer, !beside.isEmpty, unreadData(outline).isEmpty {
            let text =
                "labels or splits may be in files that were not read: \(Self.names(beside)); name a table of paths "
                + "and labels with \(option: .train)"
            doubts.append(("annotations", text))
        }
        return doubts.map { Symptom(kind: $0.kind, summary: $0.text, advice: "Check that this is what you meant.") }
    }

    /// A column that stands where the training split has another of the same type, each in only one of the two.
    private func renamedColumns(_ data: some MeasurementContext) -> [Symptom] {
        guard data.outline.splits.count > 1 else { return [] }
        let base = data.outline.splits[data.trainingSplit]
        let baseNames = Set(base.columnNames)
        return data.outline.splits.filter { $0.columns.count == base.columns.count }.flatMap { split in
            let names = Set(split.columnNames)
            return zip(base.columns, split.columns).filter { old, new in
                old.type == new.type && !names.contains(old.name) && !baseNames.contains(new.name)
                    && !RoleNames.suggestsIdentity(new.name) && !data.roles.ignored.contains(old.name)
            }.map { old, new in
                Symptom(
                    kind: "renamed",
                    summary:
                        "\(split.name) has '\(new.name)' where \(base.name) has '\(old.name)', so they were not compared",
                    advice: "If the column was renamed, give it one name in all splits, and measure again.",
                    columns: [old.name])
            }
        }
    }

    /// Rules must see every row of a file, so whatever the reader has guessed to be no row needs to be accepted.
    static func linesLeftOut(_ account: ReadingAccount) -> [Symptom] {
        account.sources.flatMap { source in
            source.skipped.filter(\.reason.isGuess).map { skipped in
                Symptom(
                    kind: skipped.reason.rawValue, verdict: .fail,
                    summary: "no rule has seen \(skipped.phrase) of \(source.path)",
                    advice: "Look at these lines: a failed export ends in its error message. If they are not data, "
                        + "delete them or accept this finding.",
                    values: .init(["file": .text(source.path), "rows": .integer(skipped.count)]))
            }
        }
    }

    private static func names(_ files: [UnreadFiles]) -> String { Wording.list(files.map(\.path), limit: 3) }
}
