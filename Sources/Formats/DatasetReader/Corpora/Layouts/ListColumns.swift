/// Finds the transcript, the speaker and the language in a list of clips that has no header.
struct ListColumns {
    private static let genders: Set = ["m", "f", "male", "female", "other"]

    /// The cells of each column.
    private let columns: [[String]]
    /// The column that names the clips.
    private let clips: Int

    /// - Parameter rows: Of equal length, and at least one. A long list is judged by an even sample.
    init(_ rows: [[String]], clips: Int) {
        let sample = stride(from: 0, to: rows.count, by: rows.count / 5000 + 1)
        columns = rows[0].indices.map { index in sample.map { rows[$0][index] } }
        self.clips = clips
    }

    /// The columns that may hold the transcript. If there are several, their cells do not tell which.
    var transcripts: [Int] {
        var candidates = columns.indices.filter { $0 != clips }
        func prefer(_ isLikely: (Int) -> Bool) {
            guard candidates.count > 1, case let likely = candidates.filter(isLikely), !likely.isEmpty else { return }
            candidates = likely
        }
        prefer { index in !candidates.contains { $0 < index && isVariant(index, of: $0) } }
        prefer { hasWords($0) }
        prefer(holdsSentences)
        prefer { !holdsLanguages($0) }
        prefer { index in !candidates.contains { repeats(index, beside: $0) } }
        prefer { !holdsFullNames($0) }
        // Spelled-out numbers, a pronunciation or a translation follow the text.
        return candidates.allSatisfy(holdsSentences) ? Array(candidates.prefix(1)) : candidates
    }

    /// Whether a column could be transcripts if nothing says that the file has any.
    func looksSpoken(_ index: Int) -> Bool {
        hasWords(index) && (holdsSentences(index) || !repeats(index, beside: clips))
    }

    /// The name of each column. Those without a role are numbered, as in other tables.
    func names(transcript: Int) -> [String] {
        var names = columns.indices.map { "column_\($0 + 1)" }
        var rest = columns.indices.filter { $0 > clips && $0 != transcript }
        func name(_ name: String, where fits: (Int) -> Bool) {
            if let position = rest.firstIndex(where: fits) { names[rest.remove(at: position)] = name }
        }
        (names[clips], names[transcript]) = ("audio", "text")
        // Initials look the same, so a language is expected only beside a speaker.
        if rest.count > 1, let position = rest.lastIndex(where: holdsLanguages) {
            names[rest.remove(at: position)] = "language"
        }
        name("speaker") { $0 <= transcript + 2 && holdsSpeakers($0, beside: transcript) }
        name("normalized_text") { $0 == transcript + 1 && (hasWords($0) || isVariant($0, of: transcript)) }
        return names
    }

    private func most(of index: Int, _ holds: (String) -> Bool) -> Bool {
        2 * columns[index].count(where: holds) > columns[index].count
    }

    /// False for numbers, and for codes such as `p225`.
    private func hasWords(_ index: Int) -> Bool {
        most(of: index) { cell in
            let isCode =
                cell.allSatisfy { $0.isASCII && $0 != " " } && cell.contains { $0.isNumber || "_/".contains($0) }
            return !isCode && cell.contains(where: \.isLetter)
        }
    }

    private func holdsSentences(_ index: Int) -> Bool {
        most(of: index) { cell in
            cell.split(separator: " ", maxSplits: 1).count > 1 || cell.unicodeScalars.count(where: \.isUnspaced) > 5
                || cell.unicodeScalars.last?.properties.isTerminalPunctuation == true
        }
    }

    private func holdsFullNames(_ index: Int) -> Bool {
        columns[index].allSatisfy { cell in
            let words = cell.split(separator: " ")
            return (2...3).contains(words.count) && cell.last?.isPunctuation == false && cell != cell.uppercased()
                && words.allSatisfy { $0.first?.isUppercase == true || $0.first?.isNumber == true }
        }
    }

    private func holdsLanguages(_ index: Int) -> Bool {
        Set(columns[index]).allSatisfy { cell in
            let code = cell.prefix { $0 != "-" && $0 != "_" }
            let isCode = code.count == 2 && code.allSatisfy { $0.isASCII && $0.isLetter } || cell.lowercased() == "yue"
            return isCode && cell.count <= 7 && !cell.contains(where: \.isNumber)
        }
    }

    private func repeats(_ index: Int, beside other: Int) -> Bool {
        3 * Set(columns[index]).count <= 2 * Set(columns[other]).count
    }

    /// Whether it often has the same words, in another case or without punctuation.
    private func isVariant(_ index: Int, of other: Int) -> Bool {
        func key(_ cell: String) -> String { cell.lowercased().filter { $0.isLetter || $0.isNumber } }
        let pairs = zip(columns[index].prefix(100), columns[other])
        return 5 * pairs.count { !$0.isEmpty && key($0) == key($1) } > min(columns[index].count, 100)
    }

    private func holdsSpeakers(_ index: Int, beside transcript: Int) -> Bool {
        let distinct = Set(columns[index])
        guard !distinct.contains(""), !isVariant(index, of: transcript),
            !distinct.allSatisfy({ Self.genders.contains($0.lowercased()) })
        else { return false }
        guard distinct.allSatisfy({ Double($0) != nil }) else {
            return repeats(index, beside: transcript) || holdsFullNames(index)
                || !holdsSentences(index) && (index < transcript || holdsSentences(transcript) || !hasWords(index))
        }
        let numbers = columns[index].compactMap { Int($0) }
        guard numbers.count == columns[index].count else { return false }
        // Trainers number their speakers from 0 or 1. Other numbers after the text may be its length.
        return index < transcript || numbers.allSatisfy { (0...distinct.count).contains($0) } && distinct.count < 4
            || repeats(index, beside: clips) && !Self.areLengths(numbers, of: columns[transcript])
    }

    /// Whether they count the characters or the words, or grow with the texts as durations do.
    private static func areLengths(_ numbers: [Int], of texts: [String]) -> Bool {
        let lengths = texts.map(\.count)
        if numbers == lengths || numbers == texts.map({ $0.split(separator: " ").count }) { return true }
        let changes = numbers.indices.dropFirst().filter {
            numbers[$0] != numbers[$0 - 1] && lengths[$0] != lengths[$0 - 1]
        }
        let alike = changes.count { (numbers[$0] > numbers[$0 - 1]) == (lengths[$0] > lengths[$0 - 1]) }
        return changes.count > 4 && 10 * alike > 7 * changes.count
    }
}

extension Unicode.Scalar {
    /// Whether it belongs to a script that is written without spaces, such as Chinese, Japanese or Thai.
    fileprivate var isUnspaced: Bool {
        switch value {
        case 0x0E00...0x0EFF, 0x1000...0x109F, 0x1780...0x17FF, 0x2E80...0x312F, 0x3190...0x9FFF, 0xF900...0xFAFF,
            0xFF00...0xFF9F, 0x20000...0x3FFFF:
            true
        default: false
        }
    }
}
