import DataMeasures
import DatasetReader
import QuorumCore
import TableIO
import Testing

/// Boilerplate shared by many texts must not make them count as duplicates.
@Suite struct BoilerplateTests {
    private let prompt =
        "You are a careful assistant of the harbour office; answer in one short sentence, and say so when you do not know "
        + "the answer. Never promise a berth, and send people who ask about prices to the desk at the main gate."

    private func question(_ generator: inout SplitMix64, words: Int = 12) -> String {
        "The " + (0..<words).map { _ in "w\(Int.random(in: 0..<3000, using: &generator))" }.joined(separator: " ")
    }

    private func run(_ train: [String], _ test: [String]) -> Report {
        Measures.run(
            Rows.input(
                ["train": Rows.table(["text": train]), "test": Rows.table(["text": test])],
                roles: ColumnRoles(text: ColumnRoles.Role("text"))),
            settings: MeasureSettings(checks: ["leakage.ngram", "leakage.near_overlap", "duplicates.near"], threads: 2))
    }

    /// Includes a small dataset, in which the prompt occurs in fewer than ten texts.
    @Test(arguments: [60, 8])
    func sharedPromptIsNotLeakage(rows: Int) throws {
        var generator = SplitMix64(seed: 31)
        let train = (0..<rows).map { _ in "\(prompt) \(question(&generator))" }
        var test = (0..<rows / 2).map { _ in "\(prompt) \(question(&generator))" }
        let clean = run(train, test)
        for check in clean.checks { #expect(check.verdict == .pass, "\(check.id): \(check.summary)") }
        test[1] = "\(prompt) \(question(&generator)) " + train[3].dropFirst(prompt.count)
        test[2] = train[5] + " please"
        let copied = run(train, test)
        let passages = try #require(copied.entry("leakage.ngram", "pairs", where: ["from": "test"]))
        // The question copied into the other row is shorter than an n-gram.
        #expect(passages["rows"] == .integer(1))
        let near = try #require(copied.entry("leakage.near_overlap", "pairs", where: ["from": "test"]))
        #expect(near["rows"] == .integer(1))
    }

    @Test func shortTextsAfterASharedPromptAreNotNearDuplicates() {
        let animals = ["cat", "dog", "cow", "owl", "eel", "fox", "bee", "ant", "pig", "rat", "hen", "elk", "emu"]
        let report = run(animals.map { "Translate the following English word to French: \($0)" }, ["something else"])
        #expect(report[check: "duplicates.near"]?.verdict == .pass)
    }

    /// Each copy is edited at a different position.
    @Test func manyEditedCopiesAreNearCopies() throws {
        var generator = SplitMix64(seed: 32)
        let original = question(&generator, words: 80).split(separator: " ").map(String.init)
        let copies = (0..<40).map { copy in
            var words = original
            words[copy * 2] = "edited\(copy)"
            return words.joined(separator: " ")
        }
        let entry = run(copies, ["something else"]).entry("duplicates.near", "splits", where: ["split": "train"])
        #expect(entry?["rows"] == .integer(40) && entry?["groups"] == .integer(1))
    }

    /// A small insertion makes a near duplicate in scripts without spaces too.
    @Test(arguments: [
        ["早上八点市场开门，商人们把水果摆上桌子，然后互相问好。", "早上八点市场开门，商人们把水果摆上了桌子，然后互相问好。", "老师请学生们把窗户关上，因为外面开始下大雨了。"],
        ["朝八時に市場が開き、商人たちは果物を台に並べてから挨拶をした。", "朝八時に市場が開き、商人たちは果物を台に並べて、それから挨拶をした。", "先生は雨が降り始めたので生徒に窓を閉めるように言った。"],
        [
            "ตลาดเปิดแปดโมงเช้าพ่อค้าวางผลไม้บนโต๊ะแล้วทักทายกัน", "ตลาดเปิดแปดโมงเช้าพ่อค้าวางผลไม้ไว้บนโต๊ะแล้วทักทายกัน",
            "ครูบอกให้นักเรียนปิดหน้าต่างเพราะฝนเริ่มตกหนัก",
        ],
    ])
    func scriptsWithoutSpaces(texts: [String]) {
        let entry = run(texts, ["-"]).entry("duplicates.near", "splits", where: ["split": "train"])
        #expect(entry?["pairs"] == .integer(1) && entry?["rows"] == .integer(2))
    }
}
