import DatasetReader
import Foundation
import TableIO
import Testing

@Suite("The texts of parts")
struct PartTextTests {
    private let folder = Folder()

    /// Words, the characters that JSON escapes, and repeats that a search could mistake for the piece it looks for.
    private static let pieces = [
        "the same few words ", "the same few words again ", "aaaaaaaaaaaaaaaaaaaaaaaa", "épée 日本語のテキスト ", "x",
        "\"content\":\"", "\n", "\\", "\t", "\u{1}", String(repeating: "a long line without any escape, ", count: 9),
    ]

    private struct Texts {
        var state: UInt64

        mutating func next(pieces count: Int) -> String {
            "Well, "
                + (0..<count).map { _ in
                    state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
                    return PartTextTests.pieces[Int(state >> 33) % PartTextTests.pieces.count]
                }.joined() + "."
        }
    }

    private func load(_ rows: [[String: Any]]) throws -> Dataset {
        let lines = try rows.map { String(decoding: try JSONSerialization.data(withJSONObject: $0), as: UTF8.self) }
        return try folder.load(lines.joined(separator: "\n"), name: "a.jsonl")
    }

    /// Checks that the target is not stored a second time, and that every way of reading it gives the same texts.
    private func expectTarget(of data: Dataset, toBe expected: [String?]) throws {
        let name = try #require(data.roles.answer?.column)
        let column = try #require(data.splits[0].table[name])
        let (texts, bytes) = (column.asText(), expected.map { Array(($0 ?? "").utf8) })
        #expect(texts.composedTexts != nil)
        #expect(data.cells(name) == expected)
        #expect(
            texts.withCells { cells in bytes.indices.reversed().map { Array(cells[scattered: $0]) } }
                == bytes.reversed())
        #expect(bytes.indices.map { Array(texts.bytes[texts.range($0)]) } == bytes)
        #expect(ValueCodes([column]).count == Set(expected.compactMap { $0 }).count)
    }

    @Test("The replies of chats are read from the messages, whatever they contain", arguments: 1...UInt64(4))
    func replies(seed: UInt64) throws {
        var texts = Texts(state: seed)
        var chats = (0..<150).map { row in [2, 30, 1, row].map { texts.next(pieces: $0) } }
        chats += chats[..<10] + [["Is anybody there?"]]
        var rows: [[String: Any]] = chats.map { chat in
            [
                "messages": chat.enumerated().map {
                    ["role": $0.isMultiple(of: 2) ? "user" : "assistant", "content": $1]
                }
            ]
        }
        var expected = chats.map { $0.count == 1 ? nil : $0[1] + "\n" + $0[3] }
        // The text of a call does not stand in the cell as it is.
        let words = (0..<40).map { "argument\($0)" }
        let call: [String: Any] = ["name": "search", "arguments": ["words": words]]
        let turns: [[String: Any]] = [
            ["role": "user", "content": "Look"], ["role": "assistant", "tool_calls": [call]],
        ]
        rows.append(["messages": turns])
        expected.append((["search"] + words).joined(separator: " "))
        try expectTarget(of: load(rows), toBe: expected)
    }

    @Test("The answers of a preference are joined by a line feed, unless one is empty")
    func preferences() throws {
        var texts = Texts(state: 5)
        let answers = (0..<60).map { row in [row % 20 == 3, row % 30 == 3].map { $0 ? "" : texts.next(pieces: 9) } }
        let rows = answers.map { ["prompt": texts.next(pieces: 3), "chosen": $0[0], "rejected": $0[1]] }
        let joined = answers.map { $0.filter { !$0.isEmpty }.joined(separator: "\n") }
        try expectTarget(of: load(rows), toBe: joined.map { $0.isEmpty ? nil : $0 })
    }
}
