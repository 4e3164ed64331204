import DataMeasures
import DatasetReader
import QuorumCore
import TableIO
import Testing

/// A column's content decides which checks apply to it.
@Suite struct ColumnKindTests {
    private func report(_ splits: KeyValuePairs<String, Table>, _ roles: ColumnRoles) -> Report {
        Measures.run(Rows.input(splits, roles: roles), settings: MeasureSettings(threads: 2))
    }

    private func flats(_ rows: Int, seed: UInt64, sorted: Bool = false) -> Table {
        var generator = SplitMix64(seed: seed)
        let flats = (0..<rows).map { _ in
            let area = Int.random(in: 30..<130, using: &generator)
            return (area: area, price: 100 * (25 * area + Int.random(in: 0..<300, using: &generator)))
        }.sorted { sorted && $0.price < $1.price }
        return Rows.table([
            "area": flats.map { "\($0.area)" }, "rooms": flats.map { "\(1 + $0.area / 30)" },
            "price": flats.map { "\($0.price)" },
        ])
    }

    @Test func pricesAreNotClasses() {
        let roles = ColumnRoles(label: ColumnRoles.Role("price"))
        let found = report(["train": flats(450, seed: 1), "test": flats(150, seed: 2)], roles)
        #expect(found.checks.filter { $0.verdict == .fail }.map(\.id) == [])
        for check in ["labels.conflicts", "leakage.oversampling", "stats.labels"] {
            #expect(found[check: check]?.verdict == .skipped)
            #expect(found[check: check]?.summary.hasPrefix("'price' is a continuous target with ") == true)
        }
        #expect(found.value("leakage.target", "label_kind") == .text("number"))
        #expect(found[check: "leakage.order"]?.verdict == .pass)
        #expect(report(["data": flats(450, seed: 1, sorted: true)], roles)[check: "leakage.order"]?.verdict == .warn)
    }

    @Test func numberedClassesAreClasses() {
        let data = Rows.table([
            "size": (0..<770).map { "\($0 * 7919 % 1009)" }, "intent": (0..<770).map { "\($0 % 77)" },
        ])
        let found = report(["data": data], ColumnRoles(label: ColumnRoles.Role("intent")))
        #expect(found[check: "stats.labels"]?.summary.contains("77 labels") == true)
    }

    /// The index of a table that was sorted by label.
    @Test func anIndexIsNotAFeature() {
        var generator = SplitMix64(seed: 4)
        let order = (0..<300).shuffled(using: &generator)
        let data = Rows.table([
            "index": order.map { "\($0)" }, "x": order.map { "\($0 * 7919 % 101)" },
            "label": order.map { "\($0 / 100)" },
        ])
        let found = report(
            ["data": data], ColumnRoles(label: ColumnRoles.Role("label"), id: ColumnRoles.Role("index", .byName)))
        #expect(found[check: "leakage.target"]?.verdict == .pass)
        #expect(found[check: "leakage.index"]?.verdict == .warn)
    }

    @Test func namesAreNotReadAsSentences() {
        var generator = SplitMix64(seed: 6)
        let words = ["North", "South", "Lake", "Saint", "Grand", "Old", "Fort", "Port", "New", "Upper"]
        let names = (0..<600).map { row in
            "\(words.randomElement(using: &generator)!) \(words.randomElement(using: &generator)!) \(row % 40) Airport"
        }
        let found = report(
            ["train": Rows.table(["name": Array(names[..<450])]), "test": Rows.table(["name": Array(names[450...])])],
            ColumnRoles(text: ColumnRoles.Role("name", .byValues)))
        for check in ["duplicates.near", "leakage.near_overlap", "stats.zipf", "stats.perplexity"] {
            #expect(found[check: check]?.summary == "'name' holds names or short phrases, not sentences")
        }
        #expect(found[check: "stats.text"]?.verdict == .pass)
    }
}
