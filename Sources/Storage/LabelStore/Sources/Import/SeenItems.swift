internal import QuorumCore

/// Tracks the new items of a file to validate later rows against them. Uses about 30 bytes per item.
package struct SeenItems: Sendable {
    /// Maps the hash of a reference to the hash of its content.
    private var contents: [Int: Int] = [:]

    /// The same for `ChatTools`, of those items in `contents` that have any.
    private var tools: [Int: Int] = [:]

    /// The same for the latest items. Hashing a text is slow, so it waits until they take too much memory.
    private var recent: [Int: ImportedContent] = [:]

    private var recentBytes = 0
    private static let maxRecentBytes = 64 << 20

    /// The number of rows that introduced an item.
    package var count: Int { contents.count + recent.count }

    enum Sighting { case first, repeated, contradicting }

    package init() {}

    /// Compares a row with the earlier one that introduced its item. If there is none, this row introduces it.
    mutating func see(_ item: ImportedItem) -> Sighting {
        let key = item.reference.hashValue
        guard let earlier = contents[key] ?? recent[key].map(Self.hash) else {
            recent[key] = item.content
            return .first
        }
        return item.content.map(Self.hash) ?? earlier == earlier ? .repeated : .contradicting
    }

    /// Returns the hash of the tools in the row that introduced an item.
    func tools(of item: ImportedItem) -> Int? {
        let key = item.reference.hashValue
        return tools[key] ?? ChatTools.hash(in: recent[key]?.metadata)
    }

    /// Returns the entries that `items` refer to.
    func subset(for items: [ImportedItem]) -> SeenItems {
        var subset = SeenItems()
        for item in items {
            let key = item.reference.hashValue
            guard let hash = contents[key] ?? recent[key].map(Self.hash) else { continue }
            subset.contents[key] = hash
            subset.tools[key] = tools(of: item)
        }
        return subset
    }

    mutating func add(_ more: SeenItems) {
        recent.merge(more.recent) { $1 }
        recentBytes += more.recent.values.reduce(0) { $0 + 300 + 2 * ($1.bytes + ($1.metadata?.utf8.count ?? 0)) }
        guard recentBytes > Self.maxRecentBytes || more.recent.values.contains(where: { !$0.files.isEmpty }) else {
            return
        }
        for (key, content) in recent {
            contents[key] = Self.hash(content)
            tools[key] = ChatTools.hash(in: content.metadata)
        }
        recent = [:]
        recentBytes = 0
    }

    /// Hashes only what annotators see. The group and other columns may differ between rows.
    private static func hash(_ content: ImportedContent) -> Int {
        var hasher = Hasher()
        hasher.combine(content.identity)
        hasher.combine(content.pair)
        return hasher.finalize()
    }
}
