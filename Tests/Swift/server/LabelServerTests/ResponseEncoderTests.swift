import Foundation
import QuorumCore
import Testing

@testable import LabelServices

@Suite struct ResponseEncoderTests {
    private enum Choice: Encodable {
        case withValue(someName: Int)
        case plain
    }

    /// Writes the members of another value into its own object, and replaces one of them.
    private struct Flattened: Encodable {
        struct Base: Encodable {
            let keptField = 1
            let replacedField = 2
        }

        enum CodingKeys: CodingKey { case addedField, replacedField }

        func encode(to encoder: any Encoder) throws {
            try Base().encode(to: encoder)
            var members = encoder.container(keyedBy: CodingKeys.self)
            try members.encode("new", forKey: .replacedField)
            try members.encodeNil(forKey: .addedField)
        }
    }

    private struct Example: Encodable {
        let taskID = TaskID(7)
        let guidelinesHTML = "<a href=\"/é\">\n</a>"
        let doubles = [1, -0.0, 0.1, 100, 1e21, 1e-7]
        let float: Float = 0.1
        let largest = UInt64.max
        let smallest = Int8.min
        let omitted: Int? = nil
        let null = Nullable<Int>(wrappedValue: nil)
        let byLabel = Nullable<[String: [String: Int?]]>(wrappedValue: ["Not Sure": ["camelCase": nil], "猫": [:]])
        let byNumber = [3: true, 10: false]
        let choices = [Choice.withValue(someName: 1), .plain]
        let flattened = Flattened()
        let none: [Int] = []
    }

    @Test func writesTheBytesOfFoundationsEncoder() throws {
        let expected = String(decoding: try JSONEncoder.api.encode(Example()), as: UTF8.self)
        #expect(String(decoding: try ResponseEncoder.encode(Example()), as: UTF8.self) == expected)
    }

    @Test func anyValueIsReadBackByFoundation() throws {
        var random = SplitMix64(seed: 1)
        for _ in 0..<300 {
            let value = JSONTree.array([Self.draw(depth: 3, using: &random)])
            let ours = try JSONSerialization.jsonObject(with: Data(ResponseEncoder.encode(value)))
            let theirs = try JSONSerialization.jsonObject(with: JSONEncoder.api.encode(value))
            #expect(try Self.sortedJSON(ours) == Self.sortedJSON(theirs), "\(value)")
        }
    }

    @Test(arguments: [Double.nan, .infinity]) func refusesANumberThatJSONLacks(number: Double) {
        #expect(throws: EncodingError.self) { try ResponseEncoder.encode([number]) }
    }

    private static func sortedJSON(_ object: Any) throws -> Data {
        try JSONSerialization.data(withJSONObject: object, options: .sortedKeys)
    }

    private static func draw(depth: Int, using random: inout SplitMix64) -> JSONTree {
        func text() -> String {
            String(
                (0..<Int.random(in: 0...12, using: &random)).compactMap { _ in letters.randomElement(using: &random) })
        }
        let count = Int.random(in: 0...4, using: &random)
        switch Int.random(in: 0..<(depth > 0 ? 7 : 5), using: &random) {
        case 0: return .null
        case 1: return .bool(.random(using: &random))
        case 2: return JSONTree(integer: .random(in: .min ... .max, using: &random))
        case 3: return .number(String(Double.random(in: -1e6...1e6, using: &random)))
        case 4: return .string(text())
        case 5: return .array((0..<count).map { _ in draw(depth: depth - 1, using: &random) })
        default:
            let members = (0..<count).map { _ in (text(), draw(depth: depth - 1, using: &random)) }
            return .object(Dictionary(members) { first, _ in first })
        }
    }

    private static let letters: [Character] = [
        "a", "Z", " ", "/", "\"", "\\", "\n", "\t", "\u{1}", "\u{8}", "\u{c}", "\u{7f}", "é", "猫", "😀",
    ]
}
