internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// A line of the account of what was read.
typealias AccountLine = (heading: String, text: String)

extension Report {
    /// The account, followed by one example unless a doubtful reading shows that in full.
    func accountLines(isComplete: Bool) -> [AccountLine] {
        reading.lines(isComplete: isComplete) + (doubtful == nil ? example.map { [("Example", $0.line)] } ?? [] : [])
    }
}

extension ReadingReport {
    private static let maxListed = 4

    /// The account in a few lines. It is empty for a dataset that was not read, such as a frozen version.
    ///
    /// - Parameter isComplete: Whether to name every file, and also what is plainly not data.
    func lines(isComplete: Bool) -> [(heading: String, text: String)] {
        guard !account.sources.isEmpty || !account.unread.isEmpty else { return [] }
        let limit = isComplete ? Int.max : Self.maxListed
        // The Python package replaces the whole paths of its temporary files with the names of their data frames.
        let folder = Surface.current == .python ? "" : commonFolder
        func name(_ path: String) -> String { path == folder ? path : String(path.dropFirst(folder.count)) }
        func list(_ items: [String], separator: String = ", ") -> String {
            items.prefix(limit).joined(separator: separator)
                + (items.count > limit ? " and \(Wording.count(items.count - limit)) more" : "")
        }

        var seen: Set<[String]> = []
        let read = account.sources.map(\.splits).filter { seen.insert($0).inserted }.map { splits in
            let files = account.sources.filter { $0.splits == splits }
                .map { "\(name($0.path)) (\(Wording.count($0.rows, "row")))" }
            return (splits == [DataLayout.unnamed] ? "" : splits.joined(separator: ", ") + ": ") + list(files)
        }
        let unread = UnreadFiles.Reason.allCases.filter {
            isComplete || $0.isData || $0 == .annotation || $0 == .joined
        }
        .compactMap { reason -> (heading: String, text: String)? in
            let files = account.unread.filter { $0.reason == reason }
                .map { ($0.count > 1 ? "\(Wording.count($0.count)) files in " : "") + name($0.path) }
            return files.isEmpty ? nil : (reason == .joined ? "Joined" : "Left out", "\(list(files)): \(reason.phrase)")
        }
        let skipped = account.sources.flatMap { source in
            source.skipped.filter { isComplete || $0.reason.isGuess || $0.reason == .comment }
                .map { "\($0.phrase) of \(name(source.path))" }
        }
        let cells = rewritten.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            .map { "\(Wording.count($0.value, "cell")) of '\($0.key)'" }
        let lines: [(heading: String, text: String)] =
            [("Read", read.joined(separator: "; "))] + unread + [
                ("Left out", list(skipped, separator: "; ")),
                ("Rewrote", cells.isEmpty ? "" : list(cells) + ", into a standard form or as missing"),
                ("Guessed", guesses),
            ]
        return lines.filter { !$0.text.isEmpty }
    }

    var guesses: String {
        let guessed = roles.filter { $0.choice != .given }
        guard !guessed.isEmpty else { return "" }
        var seen: Set<OptionName> = []
        let options = guessed.map(\.option).filter { seen.insert($0).inserted }.map { "\(option: $0)" }
        let reasons = guessed.map { role in
            let isFolder = account.rowsAreFiles && role.option == .label && role.column == "label"
            return isFolder ? "by folder" : role.choice == .byName ? "by name" : "by values"
        }
        let groups = ["by name", "by values", "by folder"].compactMap { phrase -> String? in
            let names = zip(guessed, reasons).filter { $1 == phrase }.map { "\($0.0.option.rawValue) '\($0.0.column)'" }
            return names.isEmpty ? nil : "\(names.joined(separator: ", ")) \(phrase)"
        }
        return (groups + ["if that is wrong, use \(options.joined(separator: ", "))"]).joined(separator: "; ")
    }

    /// The folder that all paths start with, including its slash.
    private var commonFolder: String {
        // The account of a collection has only the files that belong to no subset.
        guard !account.sources.isEmpty else { return "" }
        let paths = account.sources.map(\.path) + account.unread.map(\.path)
        let shared = paths.reduce(paths[0]) { String(zip($0, $1).prefix { $0 == $1 }.map(\.0)) }
        return shared.lastIndex(of: "/").map { String(shared[...$0]) } ?? ""
    }
}
