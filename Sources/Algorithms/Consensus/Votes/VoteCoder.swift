package import QuorumCore

/// Collects annotators' votes as integer codes, for the agreement coefficients.
package struct VoteCoder: Sendable {
    package private(set) var annotators = Codebook<UserID>()
    /// The distinct answers, one after the other. Keeping the votes' own strings would fragment the heap that they
    /// came from.
    private var answerBytes: [UInt8] = []
    private var answerOffsets = [0]
    /// The code of each answer by its hash. If that is taken by another answer, the next free number is used.
    private var answerCodes: [Int32: Int32] = [:]
    /// The first few distinct answers, which are often all of them if they are classes.
    private var firstAnswers: [String] = []
    // These three arrays have one element per vote.
    private var items: [Int32] = []
    private var workers: [Int32] = []
    private var labels: [Int32] = []

    package init() {}

    package var coded: CodedVotes { CodedVotes(items: items, workers: workers, labels: labels) }

    /// The distinct answers, indexed by their codes.
    package var answerKeys: [String] { answerOffsets.indices.dropLast().map(answer(at:)) }

    /// - Parameter item: The code of what is voted on, such as a task. Codes begin at 0.
    package mutating func add(_ key: String, by annotator: UserID, on item: Int32) {
        items.append(item)
        workers.append(annotators.code(of: annotator))
        labels.append(code(ofAnswer: key))
    }

    /// Gives a code to an annotator whose vote is left out.
    package mutating func register(_ annotator: UserID) { annotators.code(of: annotator) }

    private func answer(at code: Int) -> String {
        String(decoding: answerBytes[answerOffsets[code]..<answerOffsets[code + 1]], as: UTF8.self)
    }

    private mutating func code(ofAnswer key: String) -> Int32 {
        if let code = firstAnswers.firstIndex(of: key) { return Int32(code) }
        var hash = Int32(truncatingIfNeeded: key.hashValue)
        while let code = answerCodes[hash] {
            if answer(at: Int(code)) == key { return code }
            hash &+= 1
        }
        let code = Int32(answerCodes.count)
        answerCodes[hash] = code
        answerBytes += key.utf8
        answerOffsets.append(answerBytes.count)
        if code < 4 { firstAnswers.append(key) }
        return code
    }
}
