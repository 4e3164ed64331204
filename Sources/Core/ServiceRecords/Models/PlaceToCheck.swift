/// A stretch of a recording in which a model's words do not fit the speech, so that a person should listen to it.
package struct PlaceToCheck: Codable, Hashable, Sendable {
    /// The raw values are stored.
    package enum Kind: String, Codable, Hashable, Sendable, CaseIterable {
        /// The model wrote the same words over and over.
        case repeats
        /// The model wrote more than anybody can say in the time of the speech.
        case tooManyWords = "too_many_words"
        /// Somebody speaks, and the model wrote nothing or far too little.
        case missingWords = "missing_words"
    }

    package let kind: Kind
    /// In seconds of the recording, unless the holder of the place names another clock.
    package let start: Double
    package let end: Double

    /// Rounds the times to milliseconds.
    package init(kind: Kind, start: Double, end: Double) {
        self.kind = kind
        self.start = (start * 1000).rounded() / 1000
        self.end = (max(start, end) * 1000).rounded() / 1000
    }

    package func moved(by seconds: Double) -> PlaceToCheck {
        PlaceToCheck(kind: kind, start: start + seconds, end: end + seconds)
    }

    /// Returns the part of the place that lies within a time, or nil if there is none.
    package func part(within time: ClosedRange<Double>) -> PlaceToCheck? {
        let part = PlaceToCheck(kind: kind, start: max(start, time.lowerBound), end: min(end, time.upperBound))
        return part.start < part.end ? part : nil
    }
}

extension Sequence<PlaceToCheck> {
    /// Returns the places in order of time, and joins those of one kind that are at most a second apart.
    ///
    /// A place that spans several chunks is kept in parts, one for each chunk.
    package func joined() -> [PlaceToCheck] {
        var places: [PlaceToCheck] = []
        var latest: [PlaceToCheck.Kind: Int] = [:]
        for place in sorted(by: { ($0.start, $0.kind.rawValue) < ($1.start, $1.kind.rawValue) }) {
            if let index = latest[place.kind], place.start - places[index].end <= 1 {
                let end = Swift.max(places[index].end, place.end)
                places[index] = PlaceToCheck(kind: place.kind, start: places[index].start, end: end)
            } else {
                latest[place.kind] = places.count
                places.append(place)
            }
        }
        return places
    }
}
