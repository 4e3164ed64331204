package import QuorumCore

extension Corpus {
    /// A way of laying out a corpus.
    package enum Layout: String, CaseIterable, Sendable {
        case nemo, kaldi, lhotse, librispeech, ljspeech, audiofolder, webdataset, quorum, events
        case list = "clip-list"
        case commonVoice = "common-voice"
        case embedded = "embedded-audio"
        case textPairs = "text-pairs"
        case classFolders = "class-folders"

        /// Completes "read as".
        package var title: Message {
            switch self {
            case .nemo: "a NeMo corpus"
            case .kaldi: "a Kaldi data directory"
            case .lhotse: "Lhotse manifests"
            case .librispeech: "a LibriSpeech corpus"
            case .ljspeech: "an LJSpeech corpus"
            case .audiofolder: "a table of clips"
            case .list: "a list of clips"
            case .events: "a table of sound events"
            case .webdataset: "a WebDataset of clips"
            case .quorum: "an export of Quorum"
            case .commonVoice: "a Common Voice corpus"
            case .embedded: "a table with embedded recordings"
            case .textPairs: "clips with a text file each"
            case .classFolders: "a folder for each label"
            }
        }

        /// Whether a dataset takes its rows from the clips. In the other layouts, the rows are those of the tables,
        /// shards or class folders themselves, which keeps the columns and their types.
        var isListed: Bool {
            switch self {
            case .kaldi, .lhotse, .librispeech, .ljspeech, .list, .textPairs: true
            case .nemo, .audiofolder, .commonVoice, .embedded, .events, .webdataset, .quorum, .classFolders: false
            }
        }
    }
}
