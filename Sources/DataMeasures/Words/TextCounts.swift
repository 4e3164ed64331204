internal import CICU
internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// Word, length and script counts for a text column.
struct TextCounts: Sendable {
    var words = WordCounts()
    /// The length of each text in Unicode scalars.
    var characterLengths: [Int] = []
    /// The length of each text in words.
    var wordLengths: [Int] = []
    /// The rows whose text is empty or only whitespace.
    var emptyRows: [Int] = []
    /// The number of letters for each ICU script code.
    var scripts: [Int32: Int] = [:]

    static func count(_ text: UTF8Column, validity: [Bool], threads: Int) -> TextCounts {
        let blocks = (0..<text.count).blocks(threads: threads, maxSize: .max)
        var parts = parallelMap(blocks.count, threads: threads) {
            TextCounts(text, validity: validity, rows: blocks[$0])
        }
        var all = parts.isEmpty ? TextCounts(text, validity: validity, rows: 0..<0) : parts.removeFirst()
        while !parts.isEmpty { all.merge(parts.removeFirst()) }
        return all
    }

    private init(_ text: UTF8Column, validity: [Bool], rows: Range<Int>) {
        let breaker = WordBreaker()
        var normalised: [UInt8] = []
        var latin = 0
        words.reserve(forBytes: text.bounds[rows.upperBound] - text.bounds[rows.lowerBound])
        text.withCells { cells in
            for row in rows where validity.isEmpty || validity[row] {
                let cell = cells[row]
                let characters = cell.scalarCount
                latin += cell.asciiLetterCount
                characterLengths.append(characters)
                if characters == cell.count, cell.endOfASCII(from: 0) == cell.count {
                    let count = words.add(cell, breaker: breaker)
                    // ASCII white space is the space and 0x09...0x0D.
                    if count == 0, cell.allSatisfy({ $0 == 0x20 || $0 &- 0x09 < 5 }) { emptyRows.append(row) }
                    wordLengths.append(count)
                    continue
                }
                countScripts(cell)
                normalised.removeAll(keepingCapacity: true)
                TextNormaliser.append(cell, to: &normalised)
                if normalised.isEmpty { emptyRows.append(row) }
                wordLengths.append(normalised.withUnsafeBytes { words.add($0, breaker: breaker) })
            }
        }
        // ASCII letters belong to the script of "a", Latin.
        if latin > 0 { scripts[icu_script(0x61), default: 0] += latin }
    }

    private mutating func merge(_ other: consuming TextCounts) {
        words.merge(exchange(&other.words, with: WordCounts()))
        characterLengths += other.characterLengths
        wordLengths += other.wordLengths
        emptyRows += other.emptyRows
        scripts.merge(other.scripts, uniquingKeysWith: +)
    }

    /// Counts the non-ASCII letters by script.
    private mutating func countScripts(_ text: UnsafeRawBufferPointer) {
        var position = text.endOfASCII(from: 0)
        while position < text.count {
            let scalar = text.nextScalar(at: &position)
            position = text.endOfASCII(from: position)
            guard ScalarTraits(scalar).isAlphabetic else { continue }
            let script = icu_script(scalar.value)
            // Codes 0 and 1 are ICU's Common and Inherited scripts.
            if script > 1 { scripts[script, default: 0] += 1 }
        }
    }

    /// The letter count of each script, by name.
    var namedScripts: [String: Int] {
        Dictionary(
            scripts.map { (icu_script_name($0.key).map { String(cString: $0) } ?? "Unknown", $0.value) },
            uniquingKeysWith: +)
    }
}
