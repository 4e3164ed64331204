internal import QuorumCore

/// Something that Quorum has had to guess about a dataset, and that only its user can decide.
package struct ReadingQuestion: Codable, Hashable, Sendable {
    package enum Topic: String, Codable, Sendable {
        /// Files were joined as the parts of one table.
        case parts
        /// The subsets of a folder were joined, because it had to be one dataset.
        case pooled
        /// The second of each two files adds columns to the first.
        case join
        case variants, subsets, classes, synonyms, training, renamed
        /// Files that may hold examples, or other versions of the examples, were not read.
        case leftOut = "left_out"
        case versions
        /// These three are about images and recordings.
        case examples, media, annotations
        /// These two are about the roles of columns.
        case input, target
    }

    package let topic: Topic
    package internal(set) var files: [String] = []
    package internal(set) var columns: [String] = []
    /// What the files have in common, as a phrase.
    var detail = ""

    /// Asks about columns that have a role in only some of the subsets that have them.
    package static func aboutPartlyUsed(_ columns: [String], areTargets: Bool) -> ReadingQuestion {
        ReadingQuestion(
            topic: areTargets ? .target : .input, columns: columns,
            detail: "Subsets with the same columns were read differently.")
    }

    /// Whether the reading puts rows or columns of several files into one table on a guess.
    package var joinsFiles: Bool { topic == .parts || topic == .join }

    /// The question, followed by what was assumed and how to say otherwise.
    package var text: String {
        let names = NameList.text(files.distinct)
        let quoted = NameList.text(columns.map { "'\($0)'" })
        let isOne = (files.isEmpty ? columns : files).count == 1
        return switch topic {
        case .parts:
            "Are \(names) parts of one table? They have the same columns and other rows, and were joined. If they are "
                + "datasets of their own, put {subset} where their paths differ."
        case .pooled:
            "Are \(names) one dataset? They were joined by split, although they look like subsets or alternatives. "
                + "To measure each by itself, describe the folder with quorum init."
        case .join:
            "Does \(files[1]) complete the rows of \(files[0])? They have as many rows, and were joined "
                + (columns.isEmpty ? "line by line" : "by \(quoted)")
                + (files.count > 2 ? ", like the files of \(files.count / 2 - 1) more tables." : ".")
        case .variants:
            "Are \(names) versions of the same examples? They share rows, so each is measured by itself and they are "
                + "never compared. If they are splits, name them under train and test."
        case .subsets:
            "Are \(names) datasets of their own? Each is measured by itself. If they are splits, name them under train "
                + "and test; list side files under skip."
        case .classes:
            "Are \(names) datasets of their own? Each is measured by itself. If each holds one class, write {label} "
                + "instead of {subset}; if they are splits, name them under train and test."
        case .synonyms: "Are \(names) separate splits? They are named with two words for the same split."
        case .training: "Is \(names) the training data? It names no split, but has the columns of the held-out data."
        case .renamed:
            "Is '\(columns[0])' in \(names) what the training data calls '\(columns[1])'? "
                + (detail.isEmpty ? "It was read as that." : detail)
        case .leftOut, .versions: "Can \(names) be left out? \(isOne ? "It" : "Each") \(detail)."
        case .examples: "Is every file an example? " + detail.prefix(1).uppercased() + detail.dropFirst() + "."
        case .media:
            "Do the \(detail) images or recordings belong to the data? They were not opened, because no column has "
                + "their paths; add one, or name their folders with \(option: .train) and \(option: .test)."
        case .annotations:
            "Are labels or splits in \(names)? If so, name a table of paths and labels with \(option: .train)."
        case .input:
            "\(isOne ? "Is" : "Are") \(quoted) part of the input? If so, list all its columns with \(option: .input)."
        case .target:
            "Which column is the target: \(quoted)? \(detail) Name it with \(option: .label) or \(option: .target)."
        }
    }
}

extension ReadingAccount {
    /// The share of a dataset's bytes that may stay unread.
    private static let maxUnreadShare = 0.1

    /// The files whose absence makes every result doubtful, the largest first. Returns an empty list if they are few.
    ///
    /// A file that the user's own description does not cover always counts.
    package var missedFiles: [UnreadFiles] {
        let files = unread.filter(\.reason.mayHoldExamples).sorted { ($1.bytes, $0.path) < ($0.bytes, $1.path) }
        return unreadShare > Self.maxUnreadShare ? files : files.filter { $0.reason == .undescribed }
    }

    /// The share of the data's bytes that is in unread files which may hold examples.
    package var unreadShare: Double {
        let bytes = unread.filter(\.reason.mayHoldExamples).reduce(0) { $0 + $1.bytes }
        return Double(bytes) / Double(max(1, bytes + readBytes))
    }

    /// A question for each reason why files that matter were left out.
    package var questionsAboutUnread: [ReadingQuestion] {
        let missed = Set(missedFiles.map(\.path))
        let doubted = unread.filter { file in
            // A test set is often less than a tenth of the data.
            let name = String(file.path.split(separator: "/").last ?? "")
            let mayBeSplit =
                [.larger, .otherRows, .sameColumns, .otherColumns].contains(file.reason)
                || file.reason == .unsupported && SplitName.of(name) != nil
            return missed.contains(file.path) || file.reason == .otherVersion || mayBeSplit && !rowsAreFiles
        }
        return doubted.map(\.reason).distinct.map { reason in
            ReadingQuestion(
                topic: reason == .otherVersion ? .versions : .leftOut,
                files: doubted.filter { $0.reason == reason }.map(\.path), detail: reason.predicate)
        }
    }
}
