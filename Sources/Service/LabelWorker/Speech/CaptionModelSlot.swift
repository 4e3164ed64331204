import DurableFiles
import LabelServices
import ModelClient
import ModelRuntime

/// Holds the model of a worker's latest caption job, so that the files that wait for the same model need not load it.
///
/// There is room for one model, since a worker captions one file at a time. The slot never holds a file's audio.
actor CaptionModelSlot {
    struct Occupant: Sendable {
        let origin: SpeechModels.Origin
        let model: LocalWhisper
        /// Has the weights from remote storage, and the temporary files of Python's libraries.
        let folder: ScratchFolder
        /// Runs `quorum predict`, and loads the model for its first file.
        let process = ResidentProcess(command: "predict-series")
    }

    private var occupant: Occupant?

    /// Returns the model that is there already, or else replaces it.
    func occupant(from origin: SpeechModels.Origin, of models: SpeechModels, data: DataDirectory) async throws
        -> Occupant
    {
        if let occupant, occupant.origin == origin { return occupant }
        await clear()
        let folder = try await blocking { try ScratchFolder(in: data.temporary, purpose: "model") }
        let model = try await models.model(from: origin, downloadingTo: folder.path)
        let new = Occupant(origin: origin, model: model, folder: folder)
        occupant = new
        return new
    }

    /// Frees the model's memory and deletes its temporary files.
    func clear() async {
        guard let occupant = occupant.take() else { return }
        await occupant.process.stop()
        try? await blocking { occupant.folder.remove() }
    }
}
