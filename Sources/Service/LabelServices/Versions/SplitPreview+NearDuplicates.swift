import DatasetReader
import Exporter
import LabelStore
import QuorumCore
import SemanticSimilarity
import TableIO
import TextSimilarity

extension SplitPreview {
    /// The tasks of a form as its report reads them, in one split.
    var formDataset: Dataset? {
        guard !fields.isEmpty else { return nil }
        var batch = FormBatch(form)
        for task in fields { batch.append(task) }
        return Dataset(form: form, splits: [.init(name: "all", table: Table(columns: batch.columns))], folder: nil)
    }

    /// The sets of texts that `leakage.near_overlap` would report if they were in different splits, by index.
    func nearDuplicates() -> [[Int]] {
        guard let compared = comparedTexts else { return [] }
        let similar = SimilarRows([compared], threads: 1)
        var firsts = [Int](repeating: -1, count: similar.classCount)
        var sets: [[Int]] = []
        for (row, content) in similar.classOfRow[0].enumerated() where content >= 0 {
            let first = firsts[Int(content)]
            if first < 0 { firsts[Int(content)] = row } else { sets.append([first, row]) }
        }
        return sets + (similar.near + similar.contained).map { [firsts[Int($0.a)], firsts[Int($0.b)]] }
    }

    private var comparedTexts: PackedTexts? {
        let all = formDataset ?? textDataset
        guard all.roles.schema.hasParts else { return fields.isEmpty ? PackedTexts(strings: texts) : nil }
        guard all.roles.schema.hasInputText else { return nil }
        return all.roles.schema.similarityTexts(in: all.splits[0].table, withTarget: false)
    }

    /// Plain texts may hold chats, which are compared by their turns.
    private var textDataset: Dataset {
        var cells = UTF8Column()
        for text in texts { cells.append(text.utf8) }
        let table = Table(columns: [Column(name: "text", storage: .utf8(cells))])
        var roles = ColumnRoles(text: ColumnRoles.Role("text"))
        roles.schema = ExampleSchema(.text)
        return Dataset(splits: [.init(name: "all", table: table)], roles: roles).readingChats(threads: 1)
    }
}
