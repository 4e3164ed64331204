/// What has to match for a task to settle.
public enum QuorumMatch: String, Sendable, Codable, CaseIterable {
    /// Whole answers.
    case answer
    /// Each word of a transcript separately, even if no two whole answers match.
    case word
    /// Each label of a set separately.
    case label
    /// Ratings within a tolerance of each other. Their median becomes the label.
    case median
    /// Spans that have the same label and overlap enough.
    case overlap
    /// Whole texts. Annotators see those written so far, and accept one or write their own.
    case verify
    /// Nothing, because the answer is a comment.
    case unvoted = "none"
    /// Each node on the way to a label such as `Fluency/Grammar`.
    case path
    /// Each 10 ms of each speaker or label.
    case frame
    /// Each pair of a ranking's options.
    case pair
    /// Each relation separately.
    case link
}

/// The number of matching answers that settle a task, and the maximum number of answers it may get.
///
/// A policy is written `AGREE/MAX`. With this one, a task settles as soon as four answers match, and is contested as
/// soon as that is impossible within seven:
///
///     let policy = try QuorumPolicy(parsing: "4/7")
public struct QuorumPolicy: Hashable, Sendable, CustomStringConvertible {
    /// The number of matching answers that settle a task, 1...max.
    public let agree: Int
    /// The maximum number of answers per task, 1...101.
    public let max: Int
    public let match: QuorumMatch
    public let normalisation: TextNormalisation
    /// The largest difference between two ratings that match under `.median`.
    public let tolerance: Int
    /// The minimum intersection over union, in (0, 1], of two spans that match under `.overlap`.
    public let overlap: Double
    /// See `Matching.similarity`.
    package var similarity = 0.0
    /// See `Matching.votesOnMarks`.
    package var votesOnMarks = true

    public static let defaultOverlap = 0.5
    public static let answerLimit = 101

    public init(
        agree: Int, max: Int, match: QuorumMatch = .answer, normalisation: TextNormalisation = .default,
        tolerance: Int = 0, overlap: Double = defaultOverlap
    ) throws(QuorumPolicyError) {
        guard agree >= 1 else { throw .agreeTooSmall(agree) }
        guard max <= Self.answerLimit else { throw .maxTooLarge(max) }
        guard agree <= max else { throw .agreeExceedsMax(agree: agree, max: max) }
        self.agree = agree
        self.max = max
        self.match = match
        self.normalisation = normalisation
        guard tolerance >= 0 else { throw .negativeTolerance(tolerance) }
        guard overlap > 0, overlap <= 1 else { throw .overlapOutOfRange(overlap) }
        self.tolerance = tolerance
        self.overlap = overlap
    }

    /// Parses `AGREE/MAX`.
    public init(
        parsing text: String, match: QuorumMatch = .answer, normalisation: TextNormalisation = .default,
        tolerance: Int = 0, overlap: Double = defaultOverlap
    ) throws(QuorumPolicyError) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let agree = Int(parts[0]), let max = Int(parts[1]) else {
            throw .malformed(text)
        }
        try self.init(
            agree: agree, max: max, match: match, normalisation: normalisation, tolerance: tolerance, overlap: overlap)
    }

    public var description: String { "\(agree)/\(max)" }

    /// Returns this policy with a task's own maximum number of answers.
    ///
    /// The maximum is raised to `agree` if necessary, because the task may have been decided under a smaller quorum.
    public func allowing(_ max: Int) throws(QuorumPolicyError) -> QuorumPolicy {
        guard max <= Self.answerLimit else { throw .maxTooLarge(max) }
        return QuorumPolicy(clampingAgree: agree, max: max, matching: Matching(self))
    }
}

public enum QuorumPolicyError: Error, Explained, Equatable, CustomStringConvertible {
    case malformed(String)
    case agreeTooSmall(Int)
    case maxTooLarge(Int)
    case agreeExceedsMax(agree: Int, max: Int)
    case negativeTolerance(Int)
    case overlapOutOfRange(Double)

    public var description: String { explanation.text }

    package var explanation: Message {
        switch self {
        case .malformed(let text):
            "The quorum policy \"\(text)\" is not of the form AGREE/MAX; write for example 4/7."
        case .agreeTooSmall(let agree):
            "The quorum policy asks for \(agree) matching answers; it must ask for at least 1."
        case .maxTooLarge(let max):
            "The quorum policy allows \(max) answers per task; the maximum is \(QuorumPolicy.answerLimit)."
        case .agreeExceedsMax(let agree, let max):
            "The quorum policy \(agree)/\(max) can never settle: it asks for \(agree) matching answers but allows only "
                + "\(max). Write AGREE/MAX with AGREE not above MAX, for example 4/7."
        case .negativeTolerance(let tolerance):
            "The tolerance \(tolerance) is negative; matching ratings may differ by 0 or more points."
        case .overlapOutOfRange(let overlap):
            "The overlap \(overlap) is out of range; use a value above 0 and at most 1, for example 0.5."
        }
    }
}
