/// The shard and row of every exported example.
struct ShardPlan: Sendable {
    struct Slot: Sendable, Hashable {
        /// The size of the recording and the files of fields in bytes; zero if none is read.
        let mediaSize: Int64
        /// An index into `shards`.
        var shard: Int32
        var row: Int32

        /// Marks an example that is not exported. An optional slot would take half as much memory again.
        static let unused = Slot(mediaSize: 0, shard: -1, row: -1)
    }

    /// Sorted by split and index.
    let shards: [PlannedShard]
    private let slots: [Slot]
    private let parts: [Int: Range<Int>]

    /// - Parameter slots: Indexed by ordinal, and followed by those of parts.
    /// - Parameter parts: By ordinal, where the slots of a task's parts are.
    init(shards: [PlannedShard], slots: [Slot], parts: [Int: Range<Int>]) {
        self.parts = parts
        self.shards = shards
        self.slots = slots
    }

    var rows: Int { shards.reduce(0) { $0 + $1.rows } }

    /// Returns nil for an example that is not exported.
    func slot(of ordinal: Int, part: Int? = nil) -> Slot? {
        let index: Int? = if let part { parts[ordinal]?.dropFirst(part).first } else { ordinal }
        return index.flatMap { slots[$0] == .unused ? nil : slots[$0] }
    }
}
