internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

extension RecordingMatcher {
    /// Divides each timeline among the tasks of a form with segments.
    mutating func segmentItems(for contributions: [Contribution]) async throws -> [ImportedItem] {
        let namesSpeakers = contributions.contains { $0.timeline?.value.namesSpeakers(in: project.form) == true }
        if namesSpeakers { try await joinTasks(for: contributions) }
        try await adjustCuts(for: contributions)
        if namesSpeakers, tasks.chunks.count > Set(tasks.chunks.map(\.channel)).count { tally.partedSpeakers += 1 }
        var items: [Int: ImportedItem] = [:]
        let fields = ItemFields(path: file.name, project: project, settings: context.settings)
        for contribution in contributions {
            let form = project.form
            guard let (firstRow, timeline) = contribution.timeline else { continue }
            guard !tasks.chunks.isEmpty else {
                leaveOut(contribution, firstRow, "its file has no tasks; wait until it is cut")
                continue
            }
            let divided = DividedTimeline(
                timeline, row: firstRow, of: form, among: tasks, latestTime: latestTime, isDraft: contribution.isDraft)
            tally += divided.tally
            for (row, reason) in divided.losses { account.leftOut.add(.record, row: row, reason) }
            // A file that fails wherever it has segments must not answer the other tasks with "nothing".
            var isUsable = timeline.utterances.isEmpty
            let spoken = deal(contribution).shares
            let shares = divided.shares.enumerated()
            for (index, share) in shares.filter({ $1.row != nil }) + shares.filter({ $1.row == nil }) {
                let (row, chunk) = (share.row ?? firstRow, tasks.chunks[index])
                if let (row, reason) = share.problem {
                    leaveOut(contribution, row, reason)
                    continue
                }
                guard isUsable || share.row != nil else { continue }
                var item = items[index] ?? ImportedItem(row: row, reference: .task(chunk.task), content: nil)
                do throws(ImportError) {
                    let answer = try fields.answer(share.answer.json, row, "answer")
                    guard add((answer, [], timeline.score), at: row, of: contribution, to: &item, chunk) else {
                        continue
                    }
                } catch {
                    leaveOut(contribution, row, error.message)
                    continue
                }
                isUsable = true
                item.timings.append(spoken[index].parts.flatMap(\.timing))
                // The store cannot check times against a task that is only planned.
                if chunk.audio == nil { account.keepsMore = true } else { items[index] = item }
                if share.isEstimated { tally.estimated += 1 }
                if share.row == nil, !contribution.isDraft { tally.emptyAnswers += 1 }
            }
        }
        return items.sorted { $0.key < $1.key }.map(\.value)
    }
}
