package import QuorumCore

/// Counts the parts of a file that were skipped because they are empty or do not fit the project.
package struct Omissions: Sendable, Equatable {
    package enum Part: String, Sendable {
        case record, answer, prediction, relation

        fileprivate func counted(_ count: Int) -> Message {
            switch self {
            case .record: "\(count) record\(plural: count)"
            case .answer: "\(count) answer\(plural: count)"
            case .prediction: "\(count) prediction\(plural: count)"
            case .relation: "\(count) relation\(plural: count)"
            }
        }
    }

    package struct Reason: Sendable, Equatable {
        package let part: Part
        package let why: Message
        package internal(set) var count: Int
        /// The one-based row of the first occurrence.
        package let row: Int
        /// The file that has that row, if several were read.
        var file: String?
    }

    /// The maximum number of distinct reasons. Any others are counted together.
    private static let maxReasons = 50

    package private(set) var reasons: [Reason]
    /// What the table's reader passed over, such as other sheets or a row of totals.
    package var notes: [Message]

    package var isEmpty: Bool { reasons.isEmpty && notes.isEmpty }

    /// - Parameter row: zero-based.
    package mutating func add(_ part: Part, row: Int, of file: String? = nil, _ why: Message) {
        let isListed = reasons.count < Self.maxReasons || reasons.contains { $0.why == why }
        let why: Message = isListed ? why : "for other reasons"
        if let index = reasons.firstIndex(where: { $0.part == part && $0.why == why }) {
            reasons[index].count += 1
        } else {
            reasons.append(Reason(part: part, why: why, count: 1, row: row + 1, file: file))
        }
    }

    package func only(_ part: Part) -> Omissions { Omissions(reasons: reasons.filter { $0.part == part }, notes: []) }

    package static func + (lhs: Omissions, rhs: Omissions) -> Omissions {
        Omissions(reasons: lhs.reasons + rhs.reasons, notes: lhs.notes + rhs.notes)
    }

    /// A line for each reason.
    package var lines: [Message] {
        notes
            + reasons.map { reason in
                let subject = reason.part.counted(reason.count)
                let file = reason.file.map { "\($0), " } ?? ""
                return reason.count > 1
                    ? "\(subject) left out: \(reason.why) (\(file)row \(reason.row) first)"
                    : "\(subject) left out: \(reason.why) (\(file)row \(reason.row))"
            }
    }
}

extension Omissions {
    package init() { self.init(reasons: [], notes: []) }
}
