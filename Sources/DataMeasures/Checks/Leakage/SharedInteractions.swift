internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// `leakage.interactions`: finds pairs of a user and an item that are in the training split and in another.
///
/// A recommender is meant to meet the same users and items again, but not the same pair. Pairs that also recur within
/// training, as purchases do, are no leak.
struct SharedInteractions: InMemoryCheck {
    let id = "leakage.interactions"
    let title = "The same user and item in two splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.advisory, .findsCopies]
    let likeness: Likeness? = .samePair
    let advice =
        "Keep each pair of a user and an item in one split, or the model is tested on ratings that it has seen."

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let columns = data.interactionColumns else { return .skipped("no columns name a user and an item") }
        let codes = data.valueCodes(columns)
        let keys = zip(codes[0].codes, codes[1].codes).map { users, items in
            zip(users, items).map { $0 < 0 || $1 < 0 ? nil : UInt64($0) << 32 | UInt64($1) }
        }
        let training = data.splits[data.trainingSplit].name
        let trained = keys[data.trainingSplit].compactMap(\.self)
        let known = KeyNumbers(trained)
        let repeatShare = 1 - Double(known.count) / Double(max(1, trained.count))
        let reason = FlaggedRow.Reason("pair", otherSplit: training)
        let leaks = keys.indices.filter { $0 != data.trainingSplit }.map { split in
            (split: split, rows: keys[split].indices.filter { keys[split][$0].flatMap { known[$0] } != nil })
        }.filter { split, rows in
            // A new row is twice as likely to repeat a pair as the average row of training was.
            Double(rows.count) > 3 + 4 * repeatShare * Double(keys[split].count)
        }
        let findings = leaks.map { split, rows in
            let examples = rows.prefix(data.settings.exampleLimit).map { row in
                let twinRow = keys[data.trainingSplit].firstIndex(of: keys[split][row])!
                let twin = RowDescription(data, table: data.trainingSplit, row: twinRow)
                return ReportValue(
                    data.example(split: split, row: row),
                    adding: ["in": .text(training), "twin_row": twin.location, "twin_text": .text(twin.text)])
            }
            return data.finding(
                .warn, rows: rows.count, from: split, other: data.trainingSplit,
                statement: Message(
                    "\(count: rows.count) of \(count: keys[split].count) \(data.splits[split].name) rows have the same "
                        + "\(names: columns) as a row of \(training)")
            ).with(
                examples: examples, values: ["columns": .list(columns.map { .text($0) })])
        }
        func flaggedRows() -> [FlaggedRow] {
            leaks.flatMap { split, rows in rows.map { FlaggedRow(split: split, row: $0, reason: reason) } }
        }
        return .measured(
            Measurement(
                listing: findings,
                overview: "pairs of \(Wording.list(columns)) recur no more between splits than within \(training)",
                exampleLimit: data.settings.exampleLimit, rows: leaks.isEmpty ? nil : flaggedRows))
    }
}

extension MeasurementContext {
    /// The columns of the user and of the item, if their names say so.
    var interactionColumns: [String]? {
        let nouns = [
            ["user", "uid", "customer", "reviewer", "member", "visitor"],
            ["item", "iid", "movie", "product", "asin", "book", "isbn", "song", "track", "business", "game", "recipe"],
        ]
        let names = outline.splits[trainingSplit].columnNames.filter {
            hasColumn($0) && $0 != labelColumn && !textColumns.contains($0)
        }
        let found = nouns.compactMap { nouns in
            names.first { name in
                let letters = name.lowercased().filter(\.isLetter)
                return nouns.contains { letters == $0 || letters == $0 + "id" }
            }
        }
        return found.count == 2 ? found : nil
    }
}
