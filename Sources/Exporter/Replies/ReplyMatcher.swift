internal import CoreAlgorithms
internal import QuorumCore

/// The tasks that are paired, by their ordinals.
struct ReplyPairs: Sendable {
    /// The rejected partner of each chosen task.
    fileprivate(set) var rejected: [Int: Int] = [:]
    /// The tasks that would be paired too, if their partners were in the same split.
    fileprivate(set) var divided: Set<Int> = []
    fileprivate var paired: Set<Int> = []

    func contains(_ ordinal: Int) -> Bool { paired.contains(ordinal) }

    func skipReason(of ordinal: Int) -> Message? { divided.contains(ordinal) ? "partner in another split" : nil }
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
        /// The hash of the tools and all earlier turns.
        let prompt: UInt64
        let content: UInt64
        let ordinal: Int
        let position: Int32
        var split: Split
        let isKept: Bool
    }

    private var replies: [Reply] = []

    var isEmpty: Bool { replies.isEmpty }

    mutating func add(_ example: Example, isKept: Bool) {
        let turns = example.task.gradedChat
        let positions = Set(turns.replyPositions)
        var prompt = Self.hash(example.tools ?? "", after: 0)
        for (position, turn) in turns.enumerated() {
            let content = turn.comparedTexts.reduce(0) { Self.hash($1, after: $0) }
            if positions.contains(position) {
                replies.append(
                    Reply(
                        prompt: prompt, content: content, ordinal: example.ordinal, position: Int32(position),
                        split: example.split, isKept: isKept))
            }
            prompt = ByteHash.hash(word: content, seed: prompt)
        }
    }

    consuming func finish() -> ReplyPairs {
        var pairs = Self.match(&replies)
        // What pairs up once the splits are ignored has been kept apart only by them.
        replies.removeAll { pairs.contains($0.ordinal) }
        for index in replies.indices { replies[index].split = .train }
        pairs.divided = Self.match(&replies).paired
        return pairs
    }

    private static func match(_ replies: inout [Reply]) -> ReplyPairs {
        // Later positions come first.
        replies.sort {
            (-$0.position, $0.prompt, $0.split, $0.content, $0.ordinal)
                < (-$1.position, $1.prompt, $1.split, $1.content, $1.ordinal)
        }
        var pairs = ReplyPairs()
        // The unpaired replies to the current prompt: those with an earlier content, and those with the current one.
        var waiting: [Bool: [Int]] = [:]
        var alike: [Reply] = []
        for (index, reply) in replies.enumerated() {
            if index > 0, (replies[index - 1].prompt, replies[index - 1].split) != (reply.prompt, reply.split) {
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
