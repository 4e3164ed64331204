import Foundation
import QuorumCore
import ServiceRecords

/// The format of the file beside an output that records what its rows cannot: the run's settings, the requests that
/// brought no row, and the cost. It is a header and then one entry per line, and holds no texts.
enum PredictionJournal {
    static let suffix = ".journal"

    static func line(of value: some Encodable) throws -> String {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }

    struct Header: Codable {
        private static let currentFormat = "quorum-predict-1"
        /// The setting that only the header of an output with reasons has.
        static let reasonsSetting = "choice of reasons"

        private let format: String
        let model: String
        /// A hash of each setting that the predictions depend on.
        private let settings: [String: UInt64]

        init(model: String, settings: [String: [String]]) {
            format = Self.currentFormat
            self.model = model
            self.settings = settings.mapValues(\.stableHash)
        }

        init?(line: String) {
            guard let header = try? JSONDecoder().decode(Self.self, from: Data(line.utf8)),
                header.format == Self.currentFormat
            else { return nil }
            self = header
        }

        var hasReasons: Bool { settings[Self.reasonsSetting] != nil }

        /// Names the first setting that differs, if any does.
        func difference(from earlier: Header) -> String? {
            guard model == earlier.model else { return "model (\(earlier.model))" }
            return (settings.keys.sorted() + [Self.reasonsSetting]).first { settings[$0] != earlier.settings[$0] }
        }
    }

    /// What became of an item. It has a row if it is `predicted`.
    enum State: Codable, Equatable {
        /// It is still to be sent.
        case open
        case predicted
        case empty
        /// It has no words, because nobody speaks in it.
        case silent
        case failed(ModelProblem.Code)
        /// This run has already come across it. This is never written.
        case visited
    }

    /// Is written before a request, as if its response were lost, and again after it.
    struct Entry: Codable {
        let keys: [UInt64]
        let states: [State]
        let spending: Spending
        /// Newly detected languages, by the SHA-256 of their recording.
        var languages: [String: String]?
    }
}
