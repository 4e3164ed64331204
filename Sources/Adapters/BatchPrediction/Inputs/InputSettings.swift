package import Importer
import ModelClient
package import QuorumCore
package import TableIO

/// How a run reads its inputs.
package struct InputSettings: Sendable {
    /// Replaces the language that the inputs state.
    package var language: String?
    /// The only split of a version to read.
    package var split: Split?
    /// Whether to read only the clips of a version that a training is tested on. Each row's `id` is then its task's.
    package var isTrainingTest = false
    package var columns = ImportColumns()
    /// Whether the user has chosen the only column that a model gets.
    package var sendsOnlyText = false
    package var tables = TableOptions()
    package var chunking = ChunkingSettings.default
    /// The zero-based audio stream of every recording, or nil for one with speech.
    package var stream: Int?
    /// Whether an ASR model also gets the chunks in which no speech was detected.
    package var sendsAllChunks = false

    package init(language: String?) { self.language = language }

    func table(_ path: String, for question: ModelQuestion) throws -> ItemTable {
        try ItemTable(
            path, form: question.form, columns: columns, tables: tables,
            findsExample: !sendsOnlyText && !columns.ignored.contains(.text))
    }
}
