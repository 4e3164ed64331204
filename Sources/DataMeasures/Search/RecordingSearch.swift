internal import AudioAnalysis
internal import CoreAlgorithms
internal import DatasetReader
internal import QuorumCore

/// Finds recordings that match a query despite re-encoding, a change of gain or trimming.
enum RecordingSearch {
    static let method =
        "share of equal bits in the aligned acoustic fingerprints; 1 for equal samples"

    /// - Complexity: O(*n*) in the total duration. Every recording is decoded.
    static func nearest(
        _ path: String, _ data: MeasuredData, _ limit: Int
    ) throws(DatasetError) -> [NearestExamples.Match] {
        guard let reader = data.settings.audio, let recordings = data.recordings else {
            throw DatasetError("no_recordings", NearestExamples.sourceName(of: data), data.reasonForNoRecordings)
        }
        let query = try profile(path, reader)
        let locations = recordings.profiles.enumerated().flatMap { split, profiles in
            profiles.indices.map { (split: split, row: $0) }
        }
        let parts = data.settings.threads * 8
        let found = parallelMap(parts, threads: data.settings.threads) { part in
            var nearest = TopMatches(limit: limit)
            for location in locations[locations.count * part / parts..<locations.count * (part + 1) / parts] {
                guard let profile = recordings.profiles[location.split][location.row],
                    let similarity = similarity(query, profile)
                else { continue }
                nearest.add(.init(split: location.split, row: location.row, similarity: similarity, containment: nil))
            }
            return nearest
        }
        return TopMatches.merged(found, limit: limit)
    }

    private static func profile(_ path: String, _ reader: any AudioReading) throws(DatasetError) -> AudioProfile {
        let meter = SpanMeter([.whole])
        try meter.read(.file(path), with: reader)
        guard let profile = meter.profile(.whole) else {
            throw DatasetError("no_sound", path, "the file contains no audio")
        }
        return profile
    }

    private static func similarity(_ query: AudioProfile, _ other: AudioProfile) -> Double? {
        if query.digest == other.digest { return 1 }
        return FingerprintMatches([query.fingerprint, other.fingerprint], threads: 1).pairs.first.map { 1 - $0.errors }
    }
}
