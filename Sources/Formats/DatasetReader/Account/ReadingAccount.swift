internal import Foundation
internal import TableIO

/// What became of every file of a dataset, and of every line of the files that were read.
package struct ReadingAccount: Codable, Equatable, Sendable {
    /// A file that was read, or a folder of files that are one example each.
    package struct Source: Codable, Equatable, Sendable {
        package let path: String
        package var fileCount = 1
        /// Several if a column divides its rows.
        package var splits: [String]
        /// Parallel files each count all rows of their split.
        package var rows: Int
        package var skipped: [SkippedSummary] = []
    }

    package struct Omission: Codable, Equatable, Sendable {
        package let path: String
        /// It names the option that settles it.
        package let message: String
    }

    /// Quorum's description of a folder that nobody has described.
    package struct Proposal: Codable, Equatable, Sendable {
        package let folder: String
        /// The lines of a settings file.
        package let lines: [String]
    }

    package internal(set) var sources: [Source] = []
    package internal(set) var unread: [UnreadFiles] = []
    /// The size of the files that were read. It is only known if a folder was searched.
    package internal(set) var readBytes = 0
    package internal(set) var proposal: Proposal?
    /// The guesses about which files belong together. Those about unread files follow from `unread`.
    package internal(set) var questions: [ReadingQuestion] = []
    /// The choices within a file that could as well have gone another way. Each names the options that settle it.
    package internal(set) var doubts: [String] = []
    /// The parts of read files, such as sheets, that seem to hold further examples.
    package internal(set) var omissions: [Omission] = []
    /// The files whose short rows may be the pieces of rows with unquoted line breaks.
    package internal(set) var tornRows: [Omission] = []
    /// Those of the dataset's notes that are about the choice of labels or votes.
    package internal(set) var notesOnLabels: [String] = []
    /// Whether each row is a file, so that the order and the names of the rows come from listing folders.
    package internal(set) var rowsAreFiles = false

    /// The unread files that look like data, whether or not they repeat what was read.
    package var leftOutPaths: [String] { unread.filter(\.reason.isData).map(\.path) }

    /// Records that files are other inputs of the run, such as a reference.
    package mutating func markAsUsed(_ paths: [String]) {
        let used = Set(paths.map(Self.canonical))
        for index in unread.indices where !used.isEmpty && used.contains(Self.canonical(unread[index].path)) {
            unread[index].reason = .otherInput
        }
    }

    func adding(_ other: ReadingAccount) -> ReadingAccount {
        ReadingAccount(
            sources: sources + other.sources, unread: unread + other.unread, readBytes: readBytes + other.readBytes,
            proposal: proposal ?? other.proposal, questions: questions + other.questions, doubts: doubts + other.doubts,
            omissions: omissions + other.omissions, tornRows: tornRows + other.tornRows,
            rowsAreFiles: rowsAreFiles || other.rowsAreFiles)
    }

    /// Adds what assembling the tables has found.
    ///
    /// - Parameter splits: The final splits. A source whose split was divided belongs to all of them.
    func completed(by assembly: ReadingAccount, splits: [String]) -> ReadingAccount {
        var account = adding(assembly)
        guard Set(account.sources.flatMap(\.splits)).count == 1 else { return account }
        for index in account.sources.indices { account.sources[index].splits = splits }
        return account
    }

    static func canonical(_ path: String) -> String { URL(filePath: path).absoluteURL.standardizedFileURL.path }
}

extension ReadingAccount {
    /// The account of raw tables, before they are divided.
    init(of splits: [Dataset.Split]) {
        self.init()
        for split in splits {
            sources += split.files.map {
                Source(path: $0.path, splits: [split.name], rows: $0.rows, skipped: $0.skipped ?? [])
            }
            let notes = split.table.notes
            omissions += notes.filter { $0.doubt == .omission }.map {
                Omission(path: split.displayPath, message: $0.message)
            }
            tornRows += notes.filter(\.suspectsTornRows).map { Omission(path: split.displayPath, message: $0.message) }
            doubts += notes.filter { $0.doubt == .alternative }.map { "\(split.displayPath): \($0.message)" }
        }
    }

    /// - Parameter positions: Among all rows of the split's files, in ascending order.
    mutating func leaveOut(emptyRows positions: [Int], of split: String) {
        var remaining = positions[...]
        var start = 0
        for index in sources.indices where sources[index].splits == [split] {
            let end = start + sources[index].rows
            let own = remaining.prefix { $0 < end }
            if !own.isEmpty { sources[index].skipped.append(SkippedSummary(emptyRows: own.map { $0 - start })) }
            sources[index].rows -= own.count
            remaining = remaining.dropFirst(own.count)
            start = end
        }
    }
}
