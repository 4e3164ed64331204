internal import CoreAlgorithms
internal import QuorumCore

/// The tasks that are paired, by their ordinals.
struct ReplyPairs: Sendable {
    /// The rejected partner of each chosen task.
    fileprivate(set) var rejected: [Int: Int] = [:]
    fileprivate var paired: Set<Int> = []

    func contains(_ ordinal: Int) -> Bool { paired.contains(ordinal) }
}

/// Pairs chats that are kept with chats that are not.
///
/// Two chats can be paired if they are in one split, have the same tools, and first differ in a reply of the assistant.
/// Each chat is in at most one pair, so that a single bad reply cannot dominate the training. The chats that share the
/// most turns are paired first.
///
/// - Complexity: O(*n* log *n*) time and 32 bytes of memory for each of *n* replies, whatever their length.
struct ReplyMatcher {
    private struct Reply {
        /// The hash of the split, the tools and all earlier turns.
        let prompt: UInt64
        let content: UInt64
        let ordinal: Int
        let position: Int32
        let isKept: Bool
    }

    private var replies: [Reply] = []

    mutating func add(_ example: Example, isKept: Bool) {
        let turns = example.task.gradedChat
        let positions = Set(turns.replyPositions)
        var prompt = Self.hash(example.tools ?? "", after: Self.hash(example.split.rawValue, after: 0))
        for (position, turn) in turns.enumerated() {
            let content = turn.comparedTexts.reduce(0) { Self.hash($1, after: $0) }
            if positions.contains(position) {
                replies.append(
                    Reply(
                        prompt: prompt, content: content, ordinal: example.ordinal, position: Int32(position),
                        isKept: isKept))
            }
            prompt = ByteHash.hash(word: content, seed: prompt)
        }
    }

    consuming func finish() -> ReplyPairs {
        var replies = self.replies
        replies.sort {
            ($1.position, $0.prompt, $0.content, $0.ordinal) < ($0.position, $1.prompt, $1.content, $1.ordinal)
        }
        var pairs = ReplyPairs()
        // The unpaired replies to the current prompt: those with an earlier content, and those with the current one.
        var waiting: [Bool: [Int]] = [:]
        var alike: [Reply] = []
        for (index, reply) in replies.enumerated() {
            if index > 0, replies[index - 1].prompt != reply.prompt {
                waiting = [:]
                alike = []
            } else if alike.last?.content != reply.content {
                for earlier in alike { waiting[earlier.isKept, default: []].append(earlier.ordinal) }
                alike = []
            }
            guard !pairs.contains(reply.ordinal) else { continue }
            guard let partner = waiting[!reply.isKept]?.popLast() else {
                alike.append(reply)
                continue
            }
            pairs.rejected[reply.isKept ? reply.ordinal : partner] = reply.isKept ? partner : reply.ordinal
            pairs.paired.formUnion([reply.ordinal, partner])
        }
        return pairs
    }

    private static func hash(_ text: String, after seed: UInt64) -> UInt64 {
        var text = text
        return text.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: seed) }
    }
}
