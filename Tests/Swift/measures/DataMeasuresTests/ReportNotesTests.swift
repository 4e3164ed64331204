import DataMeasures
import DatasetReader
import Foundation
import TableIO
import Testing

/// The first lines of a report.
@Suite struct ReportNotesTests {
    private let table = Rows.table([
        "key": ["k1", "k2", "k3"], "size": ["1", "2", "3"], "color": ["red", "red", "blue"], "kind": ["a", "b", "a"],
    ])

    private func report(_ splits: KeyValuePairs<String, Table>, notes: [String] = [], label: String? = nil) -> Report {
        let input = Rows.input(splits)
        return Measures.run(
            Dataset(
                splits: input.splits,
                roles: ColumnRoles(label: label.map { ColumnRoles.Role($0, .byName) }, id: ColumnRoles.Role("key")),
                notes: notes))
    }

    @Test func saysWhatWasComparedAndWhatWasNot() {
        let other = Rows.table(["key": ["k4"], "size": ["7"], "color": ["red"]])
        let notes = report(["train": table, "test": other], notes: ["no header"], label: "color").notes
        #expect(notes.first == "no header")
        #expect(notes.contains("rows are compared by 2 columns: size, color"))
        #expect(notes.contains("not compared: key (identifies rows), kind (not in every split)"))
        #expect(notes.contains { $0.hasPrefix("the label is column 'color', found by its name") })
        #expect(!notes.contains { $0.contains("need a label") })
    }

    @Test func gathersChecksThatCouldNotRun() throws {
        let report = report(["data": table])
        let skipped = report.checks.filter { $0.verdict == .skipped }
        for (reason, note) in [
            ("no column of labels was found", "need a label: --label COLUMN"),
            ("there is only one split", "need more than one split: --train FILE --test FILE"),
        ] {
            let count = skipped.count { $0.summary.hasPrefix(reason) }
            #expect(count > 1 && report.notes.contains("\(count) checks \(note)"))
        }
        #expect(report.notes.count < 9)
        let parsed = try JSONSerialization.jsonObject(with: Data(report.json())) as? [String: Any]
        #expect(parsed?["notes"] as? [String] == report.notes)
    }

    @Test func aPassSaysWhenSplitsWereNotCompared() {
        let alone = report(["data": table])
        #expect(alone.verdict == .pass)
        #expect(alone.text().hasPrefix("No check found a problem, but leakage was not checked."))
        #expect(alone.markdown().hasPrefix("# Data report: pass; no rows were compared between splits\n"))
        #expect(String(decoding: alone.html(), as: UTF8.self).contains("<title>Data report: pass; no rows"))
        let keys = Rows.table(["key": ["k1", "k2"]])
        #expect(report(["train": keys, "test": Rows.table(["key": ["k7", "k8"]])]).verdict == .warn)
        let compared = report([
            "train": table, "test": Rows.table(["key": ["k7"], "size": ["9"], "color": ["red"], "kind": ["a"]]),
        ])
        #expect(!compared.text().contains("no rows were compared"))
    }
}

@Suite struct TerminalReportTests {
    private func columns(_ line: some StringProtocol) -> Int {
        line.unicodeScalars.reduce(0) { $0 + ((0x3040...0x9FFF).contains($1.value) ? 2 : $1.value == 0x301 ? 0 : 1) }
    }

    private func text(_ width: Int, _ environment: [String: String] = ["NO_COLOR": "1"]) -> String {
        let cells = (0..<40).map { "\($0 * $0).25" }
        let table = Rows.table([
            "とても長い列の名前がここにあります": cells, "e\u{301}te\u{301}": cells,
            "a very long name of a column with many words": cells,
            "esc\u{1B}[31m\u{202E}\n": cells,
        ])
        let report = Measures.run(Rows.input(["train": table, "test": table]))
        return report.text(TerminalStyle(isTerminal: true, windowWidth: width, environment: environment))
    }

    @Test(arguments: [32, 60, 80, 132])
    func linesFitTheWindow(width: Int) {
        let lines = text(width).split(separator: "\n")
        #expect(lines.allSatisfy { columns($0) <= width })
        #expect(lines.contains { columns($0) > width - 12 })
    }

    @Test func dataCannotInjectTerminalEscapes() {
        for scalar in text(80).unicodeScalars where scalar != "\n" {
            #expect(scalar.value >= 0x20 && scalar.value != 0x202E)
        }
    }

    @Test func environmentTurnsColorsOff() {
        func isColored(_ environment: [String: String], isTerminal: Bool = true) -> Bool {
            TerminalStyle(isTerminal: isTerminal, windowWidth: nil, environment: environment).isColored
        }
        #expect(isColored([:]) && isColored(["NO_COLOR": "", "TERM": "xterm"]))
        #expect(!isColored(["NO_COLOR": "0"]) && !isColored(["TERM": "dumb"]) && !isColored([:], isTerminal: false))
        #expect(text(80, [:]).contains("\u{1B}[31mFAIL"))
        let style = TerminalStyle(isTerminal: true, windowWidth: nil, environment: ["COLUMNS": "97"])
        #expect(style.width == 97 && TerminalStyle.plain.width == nil)
    }
}
