package import LabelStore
package import MediaStorage
import QuorumCore
package import ServiceRecords
import Synchronization

/// Measures what projects store. The database keeps each part's size until that part changes.
package final class StorageMeter: Sendable {
    package struct Reading: Sendable {
        package var amounts: [StoredAmount]
        /// Whether some parts are not measured yet.
        package var isMeasuring: Bool
    }

    private static let batchSize = 256
    private static let concurrency = 16
    /// Slow work is not repeated for this many times as long as it took, so that polling cannot keep the database busy.
    private static let restFactor = 20
    private static let slowWork: Duration = .seconds(1)

    private let store: FileStore
    private let media: any MediaStore
    private let lastTotal = Mutex<(amounts: [StoredAmount], expiry: ContinuousClock.Instant)?>(nil)
    /// When each project that was slow to measure may be measured again.
    private let rests = Mutex<[ProjectID: ContinuousClock.Instant]>([:])

    package init(store: LabelStore, media: any MediaStore) {
        self.store = store.files
        self.media = media
    }

    /// Answers with the known sizes even if the storage is out of reach or the disk is full.
    ///
    /// - Parameter deadline: When to stop measuring and leave the rest to a worker.
    package func read(_ project: ProjectID, until deadline: ContinuousClock.Instant? = .now + .seconds(2)) async throws
        -> Reading
    {
        let parts = try await store.unmeasuredParts(in: project)
        var isComplete = parts.isEmpty
        let start = ContinuousClock.now
        if !isComplete, rests.withLock({ $0[project] ?? start }) <= start {
            isComplete = (try? await measure(parts, until: deadline)) ?? false
            rests.withLock { $0[project] = Self.endOfRest(afterWorkSince: start) }
        }
        return Reading(amounts: try await store.amounts(in: project), isMeasuring: !isComplete)
    }

    /// The sum over all projects.
    package func total(until deadline: ContinuousClock.Instant?) async throws -> [StoredAmount] {
        let start = ContinuousClock.now
        if let last = lastTotal.withLock({ $0 }), start < last.expiry { return last.amounts }
        var total = StoredAmount.nothing
        for project in try await store.projects() {
            for (index, amount) in try await read(project, until: deadline).amounts.enumerated() {
                total[index].files += amount.files
                total[index].bytes += amount.bytes
            }
        }
        if let expiry = Self.endOfRest(afterWorkSince: start) { lastTotal.withLock { [total] in $0 = (total, expiry) } }
        return total
    }

    /// Returns nil for work that was quick.
    private static func endOfRest(afterWorkSince start: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        let duration = ContinuousClock.now - start
        return duration > slowWork ? .now + duration * restFactor : nil
    }

    /// - Returns: Whether all parts were measured.
    private func measure(_ parts: [UnmeasuredPart], until deadline: ContinuousClock.Instant?) async throws -> Bool {
        for start in stride(from: 0, to: parts.count, by: Self.batchSize) {
            let batch = parts[start...].prefix(Self.batchSize)
            let sizes = Sizes()
            let measure: @Sendable (UnmeasuredPart) async throws -> Void = { [self] part in
                if let deadline, .now > deadline { return }
                let size = try await size(of: part)
                sizes.values.withLock { $0.append((part, size)) }
            }
            // Scans take one of the few database connections each.
            for part in batch where part.folder == nil { try await measure(part) }
            // The sizes so far are kept even if the storage is out of reach.
            try? await batch.filter { $0.folder != nil }.concurrentForEach(limit: Self.concurrency, measure)
            let measured = sizes.values.withLock { $0 }
            try await store.record(measured)
            guard measured.count == batch.count else { return false }
        }
        return true
    }

    private func size(of part: UnmeasuredPart) async throws -> FileStore.Size {
        guard let folder = part.folder else { return try await store.size(ofRows: part) }
        var size: FileStore.Size = (0, 0)
        try await media.list(folder) { page in
            size.files += page.count
            size.bytes += page.reduce(0) { $0 + $1.bytes }
        }
        return size
    }

    /// A reference box, because a closure cannot capture a `Mutex` that is a local variable.
    private final class Sizes: Sendable {
        let values = Mutex<[(part: UnmeasuredPart, size: FileStore.Size)]>([])
    }
}

extension StorageMeter: MaintenanceTask {
    var name: String { "measure stored files" }

    func run() async throws { _ = try await total(until: nil) }
}
