import ModelRuntime
import QuorumCore
import ServiceRecords

extension ModelSettings {
    /// Whether they name a model for Quorum to run itself.
    package var isLocal: Bool { url.isEmpty && api == .transcriptions }
}
