import QuorumCore
import Testing

@Suite struct ISO8601ParserTests {
    @Test func parsesEveryField() throws {
        let parsed = try #require(parse("2024-05-31 23:59:58.1234567891-02:30"))
        #expect(parsed.date == CivilDate(year: 2024, month: 5, day: 31))
        #expect(parsed.time.nanosecondsSinceMidnight == 86_398_123_456_789)
        #expect(parsed.zone.secondsFromUTC == -9000)
    }

    @Test(arguments: [
        ("2024-05-31t09:30z", ISO8601Parser.Leniency.lowercase), ("2024-05-31 9:30", .singleDigitHour),
        ("2024-05-31T09:30:00,5", .decimalComma), ("2024-05-31T09:30:00.", .emptyFraction),
        ("2024-05-31T09:30+02:", .trailingColon),
    ])
    func acceptsAVariantOnlyOnRequest(text: String, variant: ISO8601Parser.Leniency) {
        #expect(parse(text, allowing: variant) != nil)
        #expect(parse(text, allowing: ISO8601Parser.Leniency(rawValue: ~variant.rawValue)) == nil)
    }

    @Test(arguments: [(1900, false), (2000, true), (2023, false), (2024, true)])
    func leavesRangeChecksToTheCaller(year: Int, isLeapYear: Bool) {
        #expect(parse("\(year)-02-29")?.date.isValid == isLeapYear)
    }

    private func parse(_ text: String, allowing leniency: ISO8601Parser.Leniency = []) -> ISO8601Parser.DateTime? {
        Array(text.utf8).withUnsafeBytes { ISO8601Parser.dateTime($0, allowing: leniency) }
    }
}
