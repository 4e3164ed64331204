internal import Foundation
internal import QuorumCore
package import TableIO

/// Reads CoNLL files: a token with its tags on each line, and an empty line after each sentence.
package enum CoNLLFile {
    package static let fileExtensions: Set = [
        "conll", "conll03", "conll2003", "conllu", "conllup", "iob", "iob2", "bio",
    ]
    private static let examinedBytes = 1 << 15
    private static let tagPrefixes = ["B-", "I-", "E-", "S-", "L-", "U-", "M-"]
    /// Noun and verb phrases, by which a field of chunks is told from one of entities.
    private static let phraseTypes: Set<Substring> = ["NP", "VP", "NC", "VC"]

    /// One row per sentence, with lists of tokens and tags. Returns nil if the file is not in this format.
    static func table(_ path: String, options: TableOptions) throws(DatasetError) -> Table? {
        guard options.format == nil, options.separator == nil, options.hasHeader == nil, isCoNLL(path) else {
            return nil
        }
        return try read(path, encoding: options.encoding)
    }

    /// Reads a file as CoNLL, whatever its name.
    package static func read(_ path: String, encoding: String?) throws(DatasetError) -> Table {
        let file = try TextFile.read(path, encoding: encoding)
        let (sentences, lines) = parse(file.text)
        guard !sentences.isEmpty else { throw DatasetError.noRows(in: path) }
        let columns = fields(of: sentences).map { name, index in
            let cells = sentences.map { lines in
                JSONTree.array(lines.filter { index < $0.count }.map { .string(String($0[index])) }).json
            }
            return Column(name: name, storage: .utf8(UTF8Column(cells))).markedNested(true)
        }
        let note = TableNote(.format, "the file was read as CoNLL, one row per sentence")
        var table = Table(columns: columns, notes: file.notes + [note], lines: lines)
        table.syntax = .conll
        table.encoding = file.encoding
        return table
    }

    package static func isCoNLL(_ path: String) -> Bool {
        if hasExtension(path) { return true }
        var status = stat()
        let format = try? TableFormat(path: path)
        // These say least about their content, so only entity tags count.
        let needsTags = format == .csv || format == nil && !FileRole.hasKnownExtension(path)
        guard needsTags || TableFormat.isPlainText(path) || format == .tsv,
            stat(path, &status) == 0,
            status.st_mode & S_IFMT == S_IFREG,
            let start = try? TableReader.readStart(path, length: examinedBytes, encoding: nil)
        else { return false }
        guard !needsTags || TaggedLines.mayBe(in: start) else { return false }
        let sentences = parse(start).sentences
        if needsTags { return hasEntityTags(start) && (sentences.count > 1 || DataFile.Format(path: path) == nil) }
        let lines = Array(sentences.joined())
        guard sentences.count > 1, lines.count > sentences.count else { return false }
        // Sentences of one length are the blocks of a table.
        let hasShortFields = Set(sentences.map(\.count)).count > 2 && lines.allSatisfy { (2...4).contains($0.count) }
        return !tagFields(in: lines).isEmpty
            || hasShortFields
                && lines.count { $0.last!.contains(where: \.isUppercase) && $0.last!.uppercased() == $0.last! } * 3
                    > lines.count * 2
    }

    package static func hasExtension(_ path: String) -> Bool {
        nameParts(path).dropFirst().contains(where: fileExtensions.contains)
    }

    /// Whether the start of a file has a token and a tag such as `B-PER` or `O` on each line.
    package static func hasEntityTags(_ start: String) -> Bool {
        guard TaggedLines.mayBe(in: start) else { return false }
        let sentences = parse(start).sentences
        let lines = Array(sentences.joined())
        guard lines.count > sentences.count, let field = tagFields(in: lines).last else { return false }
        let tags = lines.compactMap { $0.dropFirst(field).first }
        // Without blank lines it could be a table, of blood groups for example.
        return sentences.count > 1 || tags.contains("O") && tags.contains { $0.hasPrefix("B-") || $0.hasPrefix("I-") }
    }

    private static func nameParts(_ path: String) -> [String] {
        (path.split(separator: "/").last ?? "").lowercased().split(separator: ".").map(String.init)
    }

    /// The fields of each line of each sentence. The comments above a sentence are the first lines of its row.
    private static func parse(_ text: String) -> (sentences: [[[Substring]]], lines: RowLines) {
        var sentences: [[[Substring]]] = [[]]
        var located = RowLines()
        // The first line that belongs to no earlier sentence and is not blank.
        var start: Int?
        var all = TextFile.lines(ofAnyPlatform: text)
        if all.last?.isEmpty == true { all.removeLast() }
        for (number, line) in zip(1..., all) {
            let isBlank = line.allSatisfy(\.isWhitespace)
            if start == nil {
                if isBlank { located.skip(SkippedLines(.blank, line: number)) } else { start = number }
            }
            let line = line.hasPrefix("-DOCSTART-") ? "" : line
            let fields = line.split(separator: line.utf8.contains(0x09) ? "\t" : " ")
            let isComment = line.hasPrefix("#") && sentences.last!.isEmpty && !(fields.count > 1 && isTag(fields.last!))
            if fields.isEmpty || line.allSatisfy(\.isWhitespace) {
                guard !sentences.last!.isEmpty else { continue }
                sentences.append([])
                start = isBlank ? nil : number
                if isBlank { located.skip(SkippedLines(.blank, line: number)) }
            } else if !isComment, !(fields.count == 10 && Int(fields[0]) == nil) {
                // CoNLL-U also lists contractions and elided words, under numbers such as 3-4 and 5.1.
                if sentences.last!.isEmpty { located.append(row: sentences.count - 1, line: start ?? number) }
                sentences[sentences.count - 1].append(fields)
            }
        }
        if let start, sentences.last!.isEmpty { located.skip(SkippedLines(.comment, start..<all.count + 1)) }
        return (sentences.filter { !$0.isEmpty }, located)
    }

    /// The name and the index of each field that is read.
    private static func fields(of sentences: [[[Substring]]]) -> [(name: String, index: Int)] {
        let lines = Array(sentences.prefix(100).joined())
        let width = lines.map(\.count).sorted()[lines.count / 2]
        let isNumbered = width > 2 && sentences.prefix(100).allSatisfy { Int($0[0][0]) != nil }
        if isNumbered, width == 10 { return [("tokens", 1), ("upos", 3)] }
        let token = isNumbered ? 1 : 0
        let tagged = tagFields(in: lines).filter { $0 > token }
        // Outer entities come before nested ones, and true ones before predicted ones.
        guard let entities = tagged.first(where: { holdsEntities($0, of: sentences) }) ?? tagged.last else {
            return [("tokens", token), ("tags", width - 1)]
        }
        var names = Dictionary(uniqueKeysWithValues: tagged.map { ($0, "column_\($0 + 1)_tags") })
        if width == 4, entities == 3, !isNumbered { names = [1: "pos_tags", 2: "chunk_tags"] }
        names[token] = "tokens"
        names[entities] = "ner_tags"
        return names.sorted { $0.key < $1.key }.map { ($0.value, $0.key) }
    }

    private static func holdsEntities(_ field: Int, of sentences: [[[Substring]]]) -> Bool {
        let tags = Set(sentences.joined().lazy.compactMap { $0.dropFirst(field).first })
        let types = tags.filter(isTag).map { $0.dropFirst(2) }.filter { !$0.isEmpty }
        return !types.isEmpty && phraseTypes.isDisjoint(with: types)
    }

    /// The fields that hold tags such as `O` and `B-PER` in nine lines of ten.
    private static func tagFields(in lines: [[Substring]]) -> [Int] {
        (1..<max(1, lines.map(\.count).sorted()[lines.count / 2])).filter { field in
            lines.count { field < $0.count && isTag($0[field]) } * 10 >= lines.count * 9
        }
    }

    private static func isTag(_ field: Substring) -> Bool {
        ["O", "B", "I"].contains(field) || tagPrefixes.contains(where: field.hasPrefix)
    }
}
