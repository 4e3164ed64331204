import DataMeasures
import DatasetReader
import QuorumCore
import TableIO
import Testing

@Suite struct PersonalDataTests {
    private func report(_ columns: KeyValuePairs<String, [String?]>) -> Report {
        Measures.run(
            Rows.input(["data": Rows.table(columns)], roles: ColumnRoles(text: ColumnRoles.Role("text"))),
            settings: MeasureSettings(checks: ["privacy.pii"]))
    }

    private func digits(_ count: Int, _ generator: inout SplitMix64) -> String {
        (0..<count).map { _ in "\(Int.random(in: 0..<10, using: &generator))" }.joined()
    }

    /// One in ten order numbers passes the Luhn check by chance.
    @Test func orderNumbersAreNotCards() throws {
        var generator = SplitMix64(seed: 41)
        var texts = (0..<300).map { _ in "order 4\(digits(15, &generator)) was sent" }
        #expect(report(["text": texts])[check: "privacy.pii"]?.verdict == .pass)
        texts[7] += ", paid with 4111 1111 1111 1111"
        let found = report(["text": texts])
        let kind = try #require(found.value("privacy.pii", "columns", 0, "found", 0))
        #expect(kind["kind"] == .text("card") && kind["rows"] == .integer(1))
        #expect(report(["text": ["mine is 4539148803436467, thanks"]])[check: "privacy.pii"]?.verdict == .warn)
        #expect(report(["text": ["test with 4111111111111111"]])[check: "privacy.pii"]?.verdict == .pass)
    }

    @Test(arguments: [
        "+48.8566140 north", "+15000000 in total", "ISBN 0306 406152", "x.org/status/4111111111111111",
        "20240131123045",
        "imei 378282246310005", "00 12 34 56 78", "2721000000000004",
    ])
    func otherNumbersAreNotCardsOrPhones(text: String) {
        #expect(report(["text": [text]])[check: "privacy.pii"]?.verdict == .pass, "\(text)")
    }

    /// Signed amounts look like international phone numbers.
    @Test func signedAmountsAreNotPhones() {
        #expect(
            report(["change": ["+250000000", "-125000000", "+4930901820"]])[check: "privacy.pii"]?.verdict == .pass)
        #expect(report(["phone": ["+4930901820", "+4930901821"]])[check: "privacy.pii"]?.verdict == .warn)
    }

    /// French identifiers have 15 digits, as the fractional part of a double often does.
    @Test func decimalsAreNotIdentifiers() {
        let identifier = "255081416802538"
        #expect(report(["text": ["it is \(identifier)"]])[check: "privacy.pii"]?.verdict != .pass)
        #expect(
            report(["text": ["0.\(identifier)", "it is 12.\(identifier) m"]])[check: "privacy.pii"]?.verdict == .pass)
        #expect(report(["share": ["0.\(identifier)", "0.5"]])[check: "privacy.pii"]?.verdict == .pass)
    }

    @Test func aRepeatedValueCountsOnce() throws {
        let rows = (0..<300).map { $0 % 3 == 0 ? "4111111111111111" : "none" }
        let kind = try #require(report(["text": rows]).value("privacy.pii", "columns", 0, "found", 0))
        #expect(kind["rows"] == .integer(100) && kind["numbers"] == .integer(1))
    }
}
