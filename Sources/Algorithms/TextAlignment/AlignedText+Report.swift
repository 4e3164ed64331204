package import QuorumCore

extension AlignedText {
    /// How well the text matches, as a sentence.
    package var summary: Message {
        let names: [(Passage.Kind, Message)] = [(.skipped, "skipped"), (.added, "added"), (.loop, "ignored as loops")]
        let differences = names.compactMap { kind, name -> Message? in
            let (words, count) = (wordCount(of: kind), passages.count { $0.kind == kind })
            return count == 0
                ? nil : Message("\(words) word\(plural: words) \(name) in \(count) passage\(plural: count)")
        }
        let (read, percent) = (wordCount - wordCount(of: .skipped), Int(match * 100))
        let total: Message =
            "\(read) of the text's \(wordCount) word\(plural: wordCount) are read, and \(percent) % of those match"
        return differences.isEmpty ? "\(total)." : "\(total); \(differences.joined(by: ", "))."
    }
}

extension AlignedText.Passage {
    /// One line, such as `0:12:05 skipped 14 words: "It was … the end."`
    package var description: Message {
        let seconds = Int(min(max(time.lowerBound, 0), 1e9))
        let clock =
            "\(seconds / 3600)" + [seconds / 60 % 60, seconds % 60].map { $0 < 10 ? ":0\($0)" : ":\($0)" }.joined()
        let excerpt = text.dropFirst(100).isEmpty ? text : "\(text.prefix(60)) … \(text.suffix(35))"
        let event: Message = kind == .loop ? "ignored a loop of" : kind == .added ? "added" : "skipped"
        return "\(clock) \(event) \(wordCount) word\(plural: wordCount): \"\(excerpt)\""
    }
}
