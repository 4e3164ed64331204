internal import QuorumCore

/// The second pass of an export, which writes the shards and the lineage and takes the measurements.
///
/// Database pages, recordings with their features, writes and checksums are each handled on other threads. Only
/// encoding happens here, in version order, so the output does not depend on the number of threads.
final class ExportPipeline {
    private let plan: ShardPlan
    private let shards: ShardSet
    private let queue: LoadQueue
    private let onProgress: ExportProgress.Handler?
    private var lineage: LineageFile
    private var measures: ExportMeasures
    private var progress: ExportProgress

    init(
        plan: ShardPlan, shards: ShardSet, queue: LoadQueue, lineage: LineageFile, measures: ExportMeasures,
        onProgress: ExportProgress.Handler?
    ) {
        self.plan = plan
        self.shards = shards
        self.queue = queue
        self.lineage = lineage
        self.onProgress = onProgress
        self.measures = measures
        progress = ExportProgress(totalRows: plan.rows, resumedRows: shards.finishedRows)
        for case (let shard, let recovered?) in zip(shards.planned, shards.finished) {
            for hash in recovered.recordingHashes { self.measures.addRecording(hash: hash, in: shard.split) }
        }
    }

    func run(_ pages: ExamplePages) async throws(ExportError) -> ExportMeasures {
        onProgress?(progress)
        try await pages.read(withLineage: true) { (page) throws(ExportError) in
            try ExportError.checkCancellation()
            for example in page.examples {
                try add(example, from: page)
                while queue.isFull { try await writeNextBatch() }
            }
            onProgress?(progress)
        }
        while !queue.isEmpty { try await writeNextBatch() }
        return measures
    }

    private func add(_ example: Example, from page: LineagePage) throws(ExportError) {
        guard let slot = plan.slot(of: example.ordinal, part: example.part?.number) else { return }
        let (shard, row) = (Int(slot.shard), Int(slot.row))
        let votes = page.votes(on: example)
        try lineage.write(example, shard: shards.paths[shard], row: row, from: page)
        for task in example.tasks { measures.add(task, votes: page.votes(on: task)) }
        guard shards.finished[shard] == nil else { return }
        let item = PendingRecord(record: ExportRecord(example: example, row: row, votes: votes), slot: slot)
        if slot.mediaSize == 0, queue.isEmpty { try write(item) } else { queue.add(item) }
    }

    private func writeNextBatch() async throws(ExportError) {
        for item in try await queue.next() { try write(item) }
        onProgress?(progress)
    }

    private func write(_ item: PendingRecord) throws(ExportError) {
        try shards.write(item)
        progress.writtenRows += 1
        guard let hash = item.recordingHash else { return }
        measures.addRecording(hash: hash, in: item.record.example.split)
        progress.writtenBytes += item.record.media?.bytes.count ?? 0
        progress.writtenBytes += item.record.features?.bytes.count ?? 0
    }
}
