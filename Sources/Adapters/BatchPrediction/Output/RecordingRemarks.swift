import Foundation
import QuorumCore
import ServiceRecords

/// Collects what a person should know about each recording: its places to check, and whether it has no speech.
struct RecordingRemarks: Sendable {
    struct Place: Sendable, Encodable {
        let recording: String
        let kind: PlaceToCheck.Kind
        let start: Double
        let end: Double
    }

    private struct Recording {
        let name: String
        var places: [PlaceToCheck] = []
        var isSilent = true
    }

    /// In the order of their first chunk.
    private var recordings: [Recording] = []
    /// By the SHA-256 of the recording.
    private var indices: [String: Int] = [:]

    var places: [Place] {
        recordings.flatMap { recording in
            recording.places.joined().map {
                Place(recording: recording.name, kind: $0.kind, start: $0.start, end: $0.end)
            }
        }
    }

    /// One for each recording whose chunks are all without speech.
    var noSpeechWarnings: [PredictionWarning] {
        recordings.filter(\.isSilent).map {
            PredictionWarning(
                .noSpeech,
                "no speech was found, so it has no words; if it has a song or a faint voice, start over with "
                    + "\(option: .allChunks)", about: $0.name)
        }
    }

    /// Notes what became of a chunk.
    mutating func add(_ subject: PredictionSubject, places: [PlaceToCheck], isSilent: Bool) {
        let index = indices[subject.sha256] ?? recordings.count
        if index == recordings.count {
            indices[subject.sha256] = index
            recordings.append(Recording(name: subject.source))
        }
        recordings[index].places += places
        if !isSilent { recordings[index].isSilent = false }
    }
}

extension RecordingRemarks.Place {
    /// Such as `talk.mp4 0:01:05-0:01:12: speech with too few words or none`.
    var line: String {
        let problem =
            switch kind {
            case .repeats: "the model repeated itself"
            case .tooManyWords: "too many words for the speech"
            case .missingWords: "speech with too few words or none"
            }
        return "\(recording) \(Self.clock(start.rounded(.down)))-\(Self.clock(end.rounded(.up))): \(problem)"
    }

    private static func clock(_ seconds: Double) -> String {
        let whole = Int(seconds)
        return String(format: "%d:%02d:%02d", whole / 3600, whole / 60 % 60, whole % 60)
    }
}
