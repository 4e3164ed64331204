import Foundation
import QuorumCore
import Testing

@testable import ModelClient

@Suite struct TranscriptTests {
    private func answers(_ json: String, chunks: [Double]) throws -> [ModelAnswer?] {
        try JSONDecoder.response(TranscriptionResponse.self, from: Data(json.utf8)).transcript
            .divided(amongChunksOf: chunks).map { if case .answer(let answer) = $0.outcome { answer } else { nil } }
    }

    @Test("OpenAI's bare words take their punctuation from the text and their confidence from the segment")
    func bareWords() throws {
        let json = """
            {"text": "Well, it's 3.5 — a well-known fact. \\"Yes!\\"",
             "words": [{"word": "Well", "start": 0, "end": 0.4}, {"word": "it's", "start": 0.4, "end": 0.8},
                {"word": "3", "start": 0.8, "end": 1}, {"word": "5", "start": 1, "end": 1.6},
                {"word": "a", "start": 1.9, "end": 2.4}, {"word": "well", "start": 2.4, "end": 2.6},
                {"word": "known", "start": 2.6, "end": 3}, {"word": "fact", "start": 3, "end": 3.5},
                {"word": "Yes", "start": 6.2, "end": 6.6}],
             "segments": [{"end": 4, "avg_logprob": -0.105}, {"end": 7, "avg_logprob": -0.693}]}
            """
        let answers = try answers(json, chunks: [2, 2, 2, 1])
        #expect(answers.map { $0?.label } == ["Well, it's 3.5 —", "a well-known fact.", nil, "\"Yes!\""])
        #expect(answers.map { $0?.score } == [0.9, 0.9, nil, 0.5])
    }

    @Test func wordsInSegmentsKeepTheirProbabilities() throws {
        let json = """
            {"text": " Grüße aus Köln", "segments": [{"end": 3, "avg_logprob": -0.1, "words": [
                {"word": " Grüße", "start": 0, "end": 1, "probability": 0.98},
                {"word": " aus", "start": 1, "end": 2, "probability": 0.41},
                {"word": " Köln", "start": 2, "end": 3, "probability": 0.77}]}]}
            """
        let answer = try #require(try answers(json, chunks: [3])[0])
        #expect(answer.score == 0.41)
        #expect(answer.words.map { [$0.start, $0.end] } == [[0, 5], [6, 9], [10, 14]])
        #expect(answer.words.map(\.confidence) == [0.98, 0.41, 0.77])
    }

    @Test func aWordIsAsUncertainAsItsLeastCertainToken() throws {
        let json = """
            {"text": "Hello Quorum.", "logprobs": [{"token": "Hello", "logprob": 0}, {"token": " Qu", "logprob": -0.693},
                {"token": "orum", "logprob": -0.105}, {"token": ".", "logprob": -3}]}
            """
        #expect(try answers(json, chunks: [1])[0]?.words.map(\.confidence) == [1, 0.5])
    }

    @Test func aProbabilityThatIsNotANumberCostsOnlyItself() throws {
        let json = """
            {"text": "NaN bread", "words": [{"word": "NaN", "start": 0, "end": 1, "probability": NaN},
                {"word": "bread", "start": 1, "end": 2, "probability": 0.8}], "segments": [{"avg_logprob": -Infinity}]}
            """
        let words = [WordConfidence(start: 4, end: 9, confidence: 0.8)]
        let answer = try #require(try answers(json, chunks: [2])[0])
        #expect(answer.label == "NaN bread")
        #expect(answer.words == words)
    }

    @Test func textWithoutSpacesIsDividedBetweenItsWords() throws {
        let json = """
            {"text": "今日は晴れ。明日は雨。", "words": [{"word": "今日は", "start": 0, "end": 1},
                {"word": "晴れ", "start": 1, "end": 2}, {"word": "明日は", "start": 3, "end": 4},
                {"word": "雨", "start": 4, "end": 5}]}
            """
        #expect(try answers(json, chunks: [2.5, 2.5]).map { $0?.label } == ["今日は晴れ。", "明日は雨。"])
    }

    @Test("Every word of the text lands in one chunk, in order, whatever the listed words are", arguments: 0..<50)
    func nothingIsLost(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let vocabulary = ["a", "an", "And", "ant,", "—", "n't", "3", "é", "...", "the."]
        let words = (0..<40).compactMap { _ in vocabulary.randomElement(using: &random) } + ["end"]
        let pieces = (0..<40).map { index in
            Transcript.Piece(
                text: Bool.random(using: &random) ? words[index] : vocabulary[index % vocabulary.count],
                time: Double.random(in: -5...50, using: &random))
        }
        let chunks = Transcript(words.joined(separator: " "), pieces: pieces).divided(amongChunksOf: [10, 10, 10])
        #expect(chunks.flatMap(\.words).map { String(String.UnicodeScalarView($0.scalars)) } == words)
    }
}
