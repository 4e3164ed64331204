import Consensus
import QuorumCore
import Testing

@Suite struct AnswerKeyTests {
    private func key(_ answer: String, _ normalisation: TextNormalisation = .default) -> String {
        AnswerKey.key(for: answer, kind: .transcription, normalisation: normalisation)
    }

    @Test(arguments: [
        ("Hello, world!", "hello world"),
        ("  two\t\n words ", "two words"),
        ("don\u{2019}t", "don't"),
        ("'quoted'", "quoted"),
        ("air-tight", "air tight"),
        ("a \u{2014} b", "a b"),
        ("3.5 and 1,000.", "3.5 and 1,000"),
        ("\u{C9}COLE", "\u{E9}cole"),
        ("", ""),
        ("...", "..."),
        ("?!", "?!"),
        ("$5", "$5"),
        ("\u{20AC}5.", "\u{20AC}5"),
        ("5%!", "5%"),
        ("A & B", "a & b"),
        ("zero\u{200B}width", "zerowidth"),
        ("\u{200B}", ""),
        ("[Silence].", "[silence]"),
        ("well [noise] yes", "well [noise] yes"),
        ("It was -5.", "it was -5"),
        ("(\u{2212}5) or \u{2013}5", "-5 or -5"),
        ("-$5, $-5, -½ and -.5", "-$5 $-5 -½ and -.5"),
        ("气温是-5度", "气温是-5度"),
        ("10-15, 5%-10%, 5€-10€", "10 15 5% 10% 5€ 10€"),
        ("COVID-19 in été-2020", "covid 19 in été 2020"),
        ("wait--5 - 6 \u{2014}7", "wait 5 6 7"),
        (".5 ...5 No.5", ".5 5 no5"),
        ("1/2 at 3:30, and/or", "1/2 at 3:30 andor"),
    ])
    func appliesDefaultNormalisation(answer: String, expected: String) {
        #expect(Array(key(answer).utf8) == Array(expected.utf8))
    }

    @Test func composedAndDecomposedLettersAreTheSameBytes() {
        #expect(Array(key("caf\u{E9}").utf8) == Array(key("cafe\u{301}").utf8))
    }

    @Test func respectsNormalisationOptions() {
        #expect(key("Hello, World", []) == "Hello, World")
        #expect(key("Hello,  World", [.foldsWhiteSpace]) == "Hello, World")
        #expect(key("Hello, World", [.ignoresCase]) == "hello, world")
    }

    @Test func isStable() {
        for answer in ["Don't  stop!", "ΣΊΣΥΦΟΣ", "İstanbul", "x\u{0}y", "👍🏽 ok"] {
            #expect(key(key(answer)) == key(answer))
        }
    }

    @Test func aSignIsSpelledOutWithItsNumber() {
        #expect(key("-23", [.default, .spellsNumerals]) == "minus twenty three")
    }

    @Test(arguments: [
        (["it was -5 at night", "it is -5 that night", "it was -5 that evening"], "it was -5 that night"),
        (["it was 5 now", "it was -5 then", "it is -5 now"], "it was -5 now"),
        (["we say -ing here", "we say -ing there", "they say -ing here"], "we say -ing here"),
    ])
    func aSignStaysOnItsWordInTheLabel(answers: [String], label: String) throws {
        let policy = try QuorumPolicy(agree: 2, max: 3, match: .word)
        #expect(QuorumDecision(answers: answers, kind: .transcription, policy: policy).label == label)
    }

    @Test(arguments: [QuorumMatch.answer, .word])
    func aSignedNumberDoesNotMatchAnUnsignedOne(match: QuorumMatch) throws {
        let policy = try QuorumPolicy(agree: 2, max: 3, match: match)
        #expect(QuorumDecision(answers: ["it was 5", "it was -5"], kind: .transcription, policy: policy).label == nil)
    }

    @Test func aChosenLabelIsItsOwnKey() {
        #expect(AnswerKey.key(for: "Not Spam!", kind: .classification, normalisation: .default) == "Not Spam!")
    }
}

@Suite struct RepresentativeTests {
    @Test func picksTheMostCommonSpelling() {
        let answers = [("one two", "one two"), ("One two.", "one two"), ("One two.", "one two"), ("x", "x")]
        #expect(Representative.answer(for: "one two", among: answers.map { (answer: $0.0, key: $0.1) }) == "One two.")
    }

    @Test func tiesGoToTheEarliest() {
        let answers = [(answer: "B", key: "b"), (answer: "b", key: "b")]
        #expect(Representative.answer(for: "b", among: answers) == "B")
        #expect(Representative.answer(for: "c", among: answers) == nil)
    }
}
