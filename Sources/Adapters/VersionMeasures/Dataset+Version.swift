package import DataMeasures
package import DatasetReader
package import Exporter
package import LabelStore
import QuorumCore
import ServiceRecords

extension Dataset {
    /// A frozen version: its splits and recordings, with the votes behind its labels.
    ///
    /// - Parameter media: What the paths of recordings start with; nil if their storage is not accessible.
    /// - Parameter copies: The folder with the files of a form's fields, if that is another.
    package init(_ version: VersionTable, media: String?, copies: String? = nil) {
        self.init(rowsOf: version, media: media, copies: copies)
        testOrigin = version.version.testOrigin
        toleratesModelLabels = testOrigin == nil
    }

    private init(rowsOf version: VersionTable, media: String?, copies: String?) {
        let splits = version.splits.map { split, table in
            let recordings = (version.mediaKeys[split] ?? []).map { key in
                media.flatMap { folder in key.map { Recording.file(folder + "/" + $0) } }
            }
            let hasRecordings = recordings.contains { $0 != nil }
            return Dataset.Split(name: split.rawValue, table: table, recordings: hasRecordings ? recordings : nil)
        }
        let source = "project \"\(version.project.name)\", version \(version.version.name) (\(version.version.digest))"
        let note =
            media == nil && version.hasRecordings
            ? "recordings are in another storage; set its credentials as for quorum serve" : nil
        let contested = version.hasUnsettledVotes ? 0 : Double(version.version.contestedCount)
        let share = contested / (contested + Double(version.version.exampleCount))
        if version.form.encoding == .object {
            self.init(
                form: version.form, splits: splits, folder: copies ?? media.map { MediaFolder(path: $0).storageRoot },
                votes: version.votesByQuestion, source: source,
                recordingsNote: note)
            contestedShare = share
            return
        }
        let isTranscription = version.project.kind.answerShape == .text
        let text = isTranscription ? version.answerColumn : version.inputColumn
        var roles = ColumnRoles(
            label: isTranscription ? nil : ColumnRoles.Role(version.answerColumn),
            text: text.map { ColumnRoles.Role($0) }, id: ColumnRoles.Role("id"),
            groups: [ColumnRoles.Role("group")], textIsAnswer: isTranscription)
        roles.schema = ExampleSchema(text == nil || isTranscription ? .recording : .text)
        roles.schema.replaced = version.inputSources
        var votes = Votes(
            table: version.votes, origin: "the version's votes, normalised as the project's quorum does",
            areTranscripts: isTranscription)
        votes.question = version.project.questions[0]
        votes.contestedShare = share
        self.init(
            splits: splits, votes: votes,
            roles: roles, source: source, recordingsNote: note,
            comparisonNote: text == nil ? Dataset.rowsAreRecordings : nil,
            bookkeeping: VersionTable.bookkeepingColumns)
        if version.inputSources.isEmpty { self = readingChats(threads: 1) }
    }
}

extension MeasureSettings {
    package mutating func accept(_ problems: [AcceptedProblem]) {
        for problem in problems { accept(problem.decision.entries, reason: problem.decision.reason) }
    }
}
