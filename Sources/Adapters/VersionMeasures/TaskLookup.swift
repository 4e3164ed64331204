import DataMeasures
import DatasetReader
import Exporter
import Foundation
package import LabelServices
package import LabelStore
package import MediaStorage
import QuorumCore
package import ServiceRecords
import TableIO

/// Compares a text or a recording with a project's tasks, as `quorum search` does with the rows of a dataset.
package struct TaskLookup {
    private static let batchSize = 50_000
    /// A text that has less in common with a task is not a copy of it.
    private static let minTextScore = 0.5
    /// A task has up to four texts, and one further match shows that there are more than are listed.
    private static let limit = 4 * LookupOutput.maxMatches + 1

    private let store: LabelStore
    private let project: Project
    private let filter: TaskFilter

    package init(store: LabelStore, project: Project, filter: TaskFilter) {
        self.store = store
        self.project = project
        self.filter = filter
    }

    private var threads: Int { Processors.count }

    package func find(text: String) async throws -> LookupOutput {
        var matches = [LookupOutput.Match]()
        var compared = 0
        var last = TaskID?.none
        while let batch = try await store.review.texts(
            in: project, matching: filter, after: last, limit: Self.batchSize)
        {
            last = batch.last
            guard !batch.texts.isEmpty else { continue }
            compared += batch.texts.count
            let column = Column(name: "text", storage: .utf8(UTF8Column(batch.texts.lazy.map(\.text))))
            let dataset = Dataset(
                splits: [Dataset.Split(name: "tasks", table: Table(columns: [column]))],
                roles: ColumnRoles(text: ColumnRoles.Role(column.name)))
            let nearest = try NearestExamples(
                to: .text(text), in: dataset, settings: MeasureSettings(threads: threads), limit: Self.limit)
            matches += Self.matches(in: nearest) { batch.texts[$0].task }.filter { $0.score >= Self.minTextScore }
        }
        var listed: Set<TaskID> = []
        let best = matches.sorted { ($1.score, $1.similarity, $0.task) < ($0.score, $0.similarity, $1.task) }
        return LookupOutput(best.filter { listed.insert($0.task).inserted }, compared: compared)
    }

    package func find(recording path: String, in media: any MediaStore) async throws -> LookupOutput {
        let chunks = try await store.review.recordings(in: project, matching: filter)
        guard !chunks.isEmpty else { return LookupOutput([], compared: 0) }
        let reader = StoredRecordings(chunks.map(\.key), in: media)
        let table = Table(columns: [Column(name: "task", storage: .int64(chunks.map(\.task.value)))])
        let split = Dataset.Split(
            name: "tasks", table: table, recordings: chunks.map { .file("\(reader.folder)/\($0.key)") })
        let nearest = try await withTaskExecutorPreference(BlockingIOExecutor()) {
            try NearestExamples(
                to: .recording(path: path), in: Dataset(splits: [split], roles: ColumnRoles()),
                settings: MeasureSettings(threads: threads, audio: reader), limit: Self.limit)
        }
        try reader.checkComplete()
        let unreadable = reader.unreadable.count
        return LookupOutput(
            Self.matches(in: nearest) { chunks[$0].task }, compared: chunks.count - unreadable, unreadable: unreadable)
    }

    private static func matches(in nearest: NearestExamples, task: (_ row: Int) -> TaskID) -> [LookupOutput.Match] {
        func number(_ value: ReportValue?) -> Double? { if case .number(let number) = value { number } else { nil } }
        return nearest.examples.compactMap { example in
            guard case .integer(let row) = example["position"], let similarity = number(example["similarity"]) else {
                return nil
            }
            return LookupOutput.Match(
                task: task(row), similarity: similarity, containment: number(example["containment"]))
        }
    }
}

extension LookupOutput.Match {
    /// A task that contains the whole text scores as high as an equal one.
    fileprivate var score: Double { max(similarity, containment ?? 0) }
}
