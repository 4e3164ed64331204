import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
import QuorumCore
import TableIO

/// The rows of a dataset whose labels people should decide, and where those labels are in its files.
struct DoubtedRows: Codable {
    /// The label of one row.
    struct Cell: Codable {
        let file: String
        let row: Int
        let column: String
        /// Its name in the project.
        let label: String
    }

    struct Change {
        let cell: Cell
        /// The new label as the files write it.
        let text: String
    }

    private static let maxLabels = 1000
    private static let maxTasks = 50_000

    /// All files of the dataset.
    let files: [String]
    /// For each task, the rows that have its input. One answer decides them all.
    private(set) var cells: [[Cell]] = []
    private var inputs: [String] = []
    /// The most common way in which the files write each label, such as a class number.
    private let spellings: [String: String]

    /// Returns nil if no label is doubted or all of those are accepted, or if the labels are not classes that one can
    /// choose from.
    init?(rowsIn folder: String, about input: Dataset, except accepted: AcceptedFindings) throws {
        guard let column = input.roles.label?.column, !input.roles.schema.isMultiLabel, input.votes == nil,
            input.roles.audio == nil, input.isReadFromTables
        else { return nil }
        let checks = Findings.labelChecks.sorted().filter { !accepted.keepsLabels(doubtedBy: $0) }
        let rows = try checks.flatMap { try FlaggedRows(of: $0, in: folder, about: input).rows() }.distinct
        guard !rows.isEmpty else { return nil }
        files = input.splits.flatMap { $0.files.map(\.path) }.distinct
        let classes = try files.lazy.compactMap { try Self.classLabels(in: $0) }.first
        let names = input.splits.map { split in split.table[column].map { classes?.applied(to: $0) ?? $0 } }
        var counts: [String: [String: Int]] = [:]
        for (split, names) in zip(input.splits, names) {
            guard let names, let original = split.original(column) else { continue }
            for row in 0..<split.rowCount {
                guard let name = names.text(row), !name.isEmpty, let text = original.text(row) else { continue }
                counts[name, default: [:]][text, default: 0] += 1
            }
        }
        guard (2...Self.maxLabels).contains(counts.count) else { return nil }
        spellings = counts.compactMapValues { $0.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key }
        var tasks: [String: Int] = [:]
        for address in rows {
            let split = input.splits[address.split]
            guard let text = input.inputText(at: address), text.contains(where: { !$0.isWhitespace }),
                let label = names[address.split]?.text(address.row), let original = split.original(column),
                let file = split.file(address.row) ?? split.files.first?.path
            else { continue }
            if tasks[text] == nil {
                guard inputs.count < Self.maxTasks else { continue }
                tasks[text] = inputs.count
                inputs.append(text)
                cells.append([])
            }
            cells[tasks[text]!].append(
                Cell(file: file, row: split.fileRow(address.row), column: original.name, label: label))
        }
    }

    init(readFrom folder: String) throws {
        self = try JSONDecoder().decode(Self.self, from: Data(contentsOf: URL(filePath: folder + "/rows.json")))
    }

    /// The item ID of a task in the project.
    static func item(_ task: Int) -> String { "doubted-\(task + 1)" }

    /// Writes the project's labels and tasks to a new folder, and what `init(readFrom:)` needs.
    func write(to folder: String) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        let lines = try inputs.enumerated().flatMap { try encoder.encode(["id": Self.item($0), "text": $1]) + [0x0A] }
        let labels = spellings.keys.sorted { $0.compare($1, options: .numeric) == .orderedAscending }
        try AtomicFile.write(lines, to: folder + "/tasks.jsonl")
        try AtomicFile.write(Array(encoder.encode(labels)), to: folder + "/labels.json")
        try AtomicFile.write(Array(encoder.encode(self)), to: folder + "/rows.json")
    }

    /// - Parameter settled: The project's labels by item ID.
    func changes(given settled: [String: String]) -> [Change] {
        // A project trims and normalises the names of its labels.
        let names = Dictionary(spellings.keys.map { ($0.trimmingCharacters(in: .whitespaces), $0) }) { min($0, $1) }
        return cells.enumerated().flatMap { task, cells -> [Change] in
            guard let answer = settled[Self.item(task)] else { return [] }
            let label = names[answer] ?? answer
            return cells.filter { $0.label != label }.map { Change(cell: $0, text: spellings[label] ?? label) }
        }
    }

    private static func classLabels(in file: String) throws -> ClassLabels? {
        guard try TableFormat(path: file).storesClassNames else { return nil }
        return try TableBatches(file).next()?.classLabels
    }
}
