import DatasetReader
import Importer
import LabelStore
import QuorumCore

/// What `quorum import` prints about one file.
struct ImportReport: Encodable {
    private enum Result {
        case checked(rows: Int)
        case imported(ImportCounts)
    }

    private let file: String
    private let result: Result
    private let account: ImportAccount
    /// Whether the JSON is for the job of an uploaded file, which keeps the lines and what the file waits for.
    var isForUpload = false

    init(file: String, _ check: ImportCheck) {
        self.file = file
        result = .checked(rows: check.rows)
        account = check.account
    }

    init(file: String, _ outcome: ImportOutcome) {
        self.file = file
        result = .imported(outcome.counts)
        account = outcome.account
    }

    var text: String { lines.map { "\(file): \($0)" }.joined(separator: "\n") }

    private var lines: [Message] {
        switch result {
        case .checked(let rows):
            let size = counted(account.records, rows == account.records ? "row" : "record")
            let summary = size + (account.leftOut.isEmpty ? ", all valid" : " checked")
            return [Message(verbatim: summary)] + account.lines
        case .imported(let counts): return [counts.summary] + account.lines
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(file, forKey: .file)
        try container.encode(account.format?.name, forKey: .format)
        try container.encode(account.format?.title, forKey: .readAs)
        try container.encode(account.records, forKey: .records)
        try container.encode(account.fields, forKey: .fields)
        try container.encode(account.notes, forKey: .notes)
        try container.encode(account.leftOutLines, forKey: .leftOut)
        if isForUpload {
            try container.encode(lines, forKey: .report)
            try container.encode(account.companion, forKey: .companion)
        }
        switch result {
        case .checked(let rows): try container.encode(rows, forKey: .rows)
        case .imported(let counts):
            let numbers: KeyValuePairs<CodingKeys, Int> = [
                .items: counts.items, .itemsPresent: counts.itemsPresent,
                .predictions: counts.predictions, .predictionsPresent: counts.predictionsPresent,
                .annotations: counts.annotations, .annotationsPresent: counts.annotationsPresent,
                .gold: counts.gold, .goldPresent: counts.goldPresent,
                .people: counts.people, .settled: counts.settled,
            ]
            for (key, number) in numbers { try container.encode(number, forKey: key) }
        }
    }

    private enum CodingKeys: String, CodingKey {
        case file, format, records, fields, notes, rows, items, predictions, annotations, gold, people, settled
        case report, companion
        case readAs = "read_as"
        case leftOut = "left_out"
        case goldPresent = "gold_present"
        case itemsPresent = "items_present"
        case predictionsPresent = "predictions_present"
        case annotationsPresent = "annotations_present"
    }
}

extension ImportCounts {
    fileprivate var summary: Message {
        let kinds: [(new: Int, present: Int, added: Message)] = [
            (items, itemsPresent, "\(items) item\(plural: items) added"),
            (predictions, predictionsPresent, "\(predictions) prediction\(plural: predictions) added"),
            (annotations, annotationsPresent, "\(annotations) answer\(plural: annotations) added"),
            (gold, goldPresent, "\(gold) gold answer\(plural: gold) added"),
        ]
        var parts: [Message] = []
        for (new, present, added) in kinds where new + present > 0 {
            parts.append(present > 0 ? "\(added), \(present) already present" : added)
        }
        if people > 0 { parts.append("\(people) placeholder account\(plural: people) created") }
        if settled > 0 { parts.append("\(settled) task\(plural: settled) settled") }
        return parts.isEmpty ? "nothing to add" : parts.joined(by: "; ")
    }
}
