internal import QuorumCore
internal import ServiceRecords

/// A word of a predicted transcript, from the column `words`.
struct PredictedWord: Sendable {
    /// Its Unicode scalars in the transcript.
    var range: Range<Int>
    /// The middle of the word, in seconds from the start of the recording.
    let time: Double?
    let confidence: Double?
    /// From its start to its end, if both are known.
    var extent: ClosedRange<Double>?
    /// Whether its times follow only from those around it.
    var isEstimated = false
}

extension [PredictedWord] {
    /// Half of the time that it usually takes to say a letter.
    private static let secondsAroundLetter = 0.03

    /// The words that have times. One of which only the middle is known gets a usual length.
    func timing(in transcript: String) -> [TimedText] {
        let scalars = [Unicode.Scalar](transcript.unicodeScalars)
        return indices.compactMap { index in
            let word = self[index]
            guard let time = word.time, !word.isEstimated else { return nil }
            let text = String(String.UnicodeScalarView(scalars[word.range.clamped(to: scalars.indices)]))
            if let extent = word.extent { return TimedText(text, start: extent.lowerBound, end: extent.upperBound) }
            let neighbours = [index - 1, index + 1].filter(indices.contains).compactMap { self[$0].time }
            let half = neighbours.reduce(Self.secondsAroundLetter * Double(word.range.count + 1)) {
                Swift.min($0, abs($1 - time) / 2)
            }
            return TimedText(text, start: time - half, end: time + half, kind: .estimatedWord)
        }
    }

    /// - Parameter offset: Is added to the words' positions.
    func confidences(offset: Int = 0) -> [WordConfidence] {
        compactMap { word in
            word.confidence.map {
                WordConfidence(
                    start: word.range.lowerBound + offset, end: word.range.upperBound + offset, confidence: $0)
            }
        }
    }
}

extension ItemFields {
    /// Finds the words of a JSON list in their transcript.
    ///
    /// - Parameter cell: Anything but a list is ignored, because tables also have word counts under this name.
    func words(_ cell: String?, of transcript: String, row: Int) throws(ImportError) -> [PredictedWord] {
        guard project.form.plainKind.answerShape == .text, let cell, cell.hasPrefix("[") else { return [] }
        let field = ImportRole.words.rawValue
        let malformed = error(
            row, field, "it is not a JSON list such as [{\"word\": \"yes\", \"time\": 1.2, \"confidence\": 0.9}]")
        guard let entries = JSONTree(cell)?.elements else { throw malformed }
        let scalars = Array(transcript.unicodeScalars)
        var words: [PredictedWord] = []
        for entry in entries {
            guard let word = (entry.text ?? entry["word"]?.text)?.trimmed else { throw malformed }
            guard !word.isEmpty else { continue }
            let cursor = words.last?.range.upperBound ?? 0
            guard
                let start = scalars.indices[cursor...].first(where: { scalars[$0...].starts(with: word.unicodeScalars) }
                )
            else {
                throw error(
                    row, field, "\"\(word.prefix(60))\" is not in the label; list the label's words in their order")
            }
            func number(_ name: String, upTo max: Double) throws(ImportError) -> Double? {
                guard let value = entry[name], value != .null else { return nil }
                guard let number = value.numeral.flatMap(Double.init), (0...max).contains(number) else {
                    let expected: Message = max == 1 ? "a number from 0 to 1" : "a number of seconds"
                    throw error(row, field, "\"\(name)\" of \"\(word.prefix(60))\" is not \(expected)")
                }
                return number
            }
            let (from, to) = (try number("start", upTo: 1e9), try number("end", upTo: 1e9))
            let (confidence, probability) = (try number("confidence", upTo: 1), try number("probability", upTo: 1))
            words.append(
                PredictedWord(
                    range: start..<start + word.unicodeScalars.count,
                    time: try number("time", upTo: 1e9) ?? from.map { ($0 + (to ?? $0)) / 2 },
                    confidence: confidence ?? probability,
                    extent: from.flatMap { from in to.map { from...max(from, $0) } }))
        }
        return words
    }
}
