import Consensus
import Foundation
import QuorumCore
import Testing

/// The pages repeat these rules in JavaScript. test_page_scripts.py holds them to the same cases.
@Suite("Rules that the pages share")
struct PageRuleTests {
    private let file: JSONTree

    init() throws {
        let url = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures/page-rules.json")
        file = try #require(JSONTree(try String(contentsOf: url, encoding: .utf8)))
    }

    private func cases(_ name: String) throws -> [[String: JSONTree]] {
        try #require(file.members?[name]?.elements).map { try #require($0.members) }
    }

    @Test("Where words begin and end")
    func words() throws {
        for each in try cases("words") {
            let text = try #require(each["text"]?.text)
            #expect(WordBreaks.words(in: text) == each["words"]?.elements?.compactMap(\.text))
        }
    }

    @Test("Which words match")
    func matches() throws {
        for each in try cases("matches") {
            let keys = try ["one", "other"].map { name in
                AnswerKey.key(for: try #require(each[name]?.text), kind: .transcription, normalisation: .default)
            }
            #expect("\(keys[0] == keys[1])" == each["match"]?.json, "\(keys)")
        }
    }

    @Test("Which questions are asked")
    func conditions() throws {
        let form = try #require(file.members?["form"].flatMap { Form(json: $0.json) })
        for each in try cases("conditions") {
            let question = try #require(each["question"]?.text.flatMap { form[question: $0] })
            let element = try #require(each["element"].flatMap { Int($0.json) })
            let answer = try #require(each["answer"]?.json)
            let isAsked = FormAnswer(answer).asks(question, about: element, of: form)
            #expect("\(isAsked)" == each["asked"]?.json, "\(question.name) after \(answer)")
        }
    }
}
