internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension ImportFormat {
    static let recording = ImportFormat(name: "recording", title: "a recording") { input, _ in
        switch FileKind(path: input.path, name: input.name) {
        case .recording: true
        // The decoder knows more formats than have a signature.
        case nil: FileLocation(path: input.name).isRecording
        default: false
        }
    } open: { input, context in
        RecordingReader(input, context)
    }
}

/// Adds one recording as an upload would. It has no items, because the chunker makes its tasks.
private final class RecordingReader: ItemReader {
    private let input: ImportInput
    private let context: ImportContext
    private(set) var account = ImportAccount()

    init(_ input: ImportInput, _ context: ImportContext) {
        self.input = input
        self.context = context
        account.records = 1
        account.keepsMore = true
    }

    nonisolated(nonsending) func next() async throws -> [ImportedItem]? {
        if let objection = context.project.form.objectionToCutting { throw refusal(objection) }
        guard context.project.medium != .text, let recordings = context.recordings else {
            throw refusal("it is a recording, and this project labels texts; add it to another project")
        }
        guard case .add(let actor, _) = context.pass else { return nil }
        let recording = NewRecording(
            path: input.path, name: input.baseName, cutting: context.settings.cutting,
            details: context.settings.details)
        for outcome in try await recordings.add([recording], to: context.project, by: actor) {
            switch outcome {
            case .refused(_, let reason): throw refusal(reason)
            case .stored(let stored):
                account.stored.items = stored.newTasks
                account.stored.itemsPresent = stored.tasks.count - stored.newTasks
                if let other = stored.copyOf { account.note("the project already has it as \"\(other)\"") }
                for warning in stored.warnings { account.note(warning) }
            }
        }
        return nil
    }

    func preview() -> ImportPreview {
        var preview = ImportPreview(tool: ImportFormat.recording.name, columns: ["audio"], rows: [[input.baseName]])
        preview.media = MediaKind.audio.rawValue
        return preview
    }

    private func refusal(_ message: Message) -> ImportError { ImportError("invalid", input.path, message) }
}
