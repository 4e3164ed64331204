import LabelServices
import QuorumCore
import ServiceRecords

/// A stretch of a recording in which a model's words do not fit the speech, so that a person should listen to it.
struct PlaceToCheckJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "PlaceToCheck"

    /// Whether the model repeats itself, wrote more than anybody can say, or left out speech.
    let kind: PlaceToCheck.Kind
    /// Where the place begins, in seconds.
    let start: Double
    /// Where the place ends, in seconds.
    let end: Double

    init(_ place: PlaceToCheck) {
        kind = place.kind
        start = place.start
        end = place.end
    }
}
