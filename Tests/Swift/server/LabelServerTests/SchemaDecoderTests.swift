import Foundation
import QuorumCore
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

@Suite struct SchemaDecoderTests {
    private struct Example: Codable, ConstrainedSchema {
        struct Part: Codable, NamedSchema {
            static let schemaName = "Part"

            let id: TaskID
        }

        enum Color: String, Codable, CaseIterable { case red, green }

        static let constraints: [String: JSONSchema] = ["max_days": .range(1...7)]

        let bodyHTML: String
        let maxDays: Int?
        let colors: [Color]
        let counts: [String: Double]
        let part: Part
        @Nullable var endedAt: DateTime?
    }

    @Test func derivesTheSchemaOfAStruct() throws {
        let expected = JSONSchema.object(
            [
                "body_html": .string(),
                "max_days": .nullable(.range(1...7)),
                "colors": .array(.enumeration(["red", "green"])),
                "counts": .dictionary(.number),
                "part": .named("Part", .object(["id": .id], required: ["id"])),
                "ended_at": .nullable(.string(format: "date-time")),
            ], required: ["body_html", "colors", "counts", "part", "ended_at"])
        #expect(try JSONSchema(of: Example.self) == expected)
    }

    @Test func usesTheSameKeysAsTheEncoder() throws {
        let (schema, placeholder) = try SchemaDecoder.describe(Example.self)
        let encoded = try JSONTree(parsing: JSONEncoder.api.encode(placeholder))
        #expect(encoded.members?.keys.sorted() == schema.fields?.keys.sorted())
        #expect(encoded.members?["ended_at"] == .null)
    }

    @Test func rejectsWhatItCannotDescribe() {
        enum NotIterable: String, Decodable { case one }
        struct Misspelled: Decodable, ConstrainedSchema {
            static let constraints: [String: JSONSchema] = ["nmae": .nonEmptyString]

            let name: String
        }
        #expect(throws: SchemaDecoder.UnsupportedType.self) { try JSONSchema(of: NotIterable.self) }
        #expect(throws: SchemaDecoder.UnsupportedType.self) { try JSONSchema(of: Misspelled.self) }
    }
}
