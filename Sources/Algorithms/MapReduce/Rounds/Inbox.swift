internal import QuorumCore

/// The records that one reduce task reads.
final class Inbox {
    /// By channel, in the order of their senders.
    private var records: [String: [StoredRecord]] = [:]
    private var elements: [String: Any] = [:]

    /// - Throws: If a record that the plan counts is not in the files.
    init(_ paths: [String], plan: Plan, bucket: Int) throws {
        guard plan.step == .reduce else { return }
        let channels = Set(plan.channels)
        for stored in try StoredRecord.all(
            in: paths, of: plan, where: { $0.bucket == bucket && channels.contains($0.channel) })
        // A task that ran twice has sent the same record twice.
        where records[stored.record.channel]?.last?.record.task != stored.record.task {
            records[stored.record.channel, default: []].append(stored)
        }
        for channel in plan.channels {
            let (found, expected) = (records[channel]?.count ?? 0, plan.recordCounts[channel]![bucket])
            guard found == expected else {
                throw MapReduceError(
                    .missingRecords,
                    "bucket \(bucket) has \(found) of its \(expected) records of channel '\(channel)'; pass the "
                        + "records of all earlier rounds with \(option: .records)")
            }
        }
    }

    /// Frees what has been decoded from channels that none of the operations reads.
    func keepOnly(inputsOf operations: [Operation]) {
        let needed = Set(operations.flatMap(\.inputs).map(\.name))
        elements = elements.filter { needed.contains($0.key) }
    }

    /// Decodes and merges a channel's records, once for all operations that read them.
    func element<Piece: Decodable, Element>(of channel: String, merge: ([Piece]) throws -> Element) throws -> Element {
        if let element = elements[channel] { return element as! Element }
        let element = try merge(try records[channel, default: []].map { try $0.decode(Piece.self) })
        elements[channel] = element as Any
        return element
    }
}
