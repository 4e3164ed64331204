package import DatasetReader
import Exporter
package import LabelStore
import QuorumCore
import TableIO

extension SplitPreview {
    /// The texts as the quality gate reads them, in one split.
    package var dataset: Dataset { formDataset ?? textDataset }

    /// The tasks of a form as its report reads them, in one split.
    var formDataset: Dataset? {
        guard !fields.isEmpty else { return nil }
        var batch = FormBatch(form)
        for task in fields { batch.append(task) }
        return Dataset(form: form, splits: [.init(name: "all", table: Table(columns: batch.columns))], folder: nil)
    }

    /// Plain texts may hold chats, which are compared by their turns. A pair and its prompt are one text.
    private var textDataset: Dataset {
        var cells = UTF8Column()
        for text in texts { cells.append(text.utf8) }
        let table = Table(columns: [Column(name: "text", storage: .utf8(cells))])
        var roles = ColumnRoles(text: ColumnRoles.Role("text"))
        roles.schema = ExampleSchema(.text)
        let dataset = Dataset(splits: [.init(name: "all", table: table)], roles: roles)
        return form.hasPair ? dataset : dataset.readingChats(threads: 1)
    }
}
