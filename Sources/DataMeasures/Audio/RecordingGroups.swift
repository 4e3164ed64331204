internal import AudioAnalysis
internal import CoreAlgorithms

/// Groups rows whose recordings are duplicates.
struct RecordingGroups: Sendable {
    enum Variant: String, CaseIterable, Sendable {
        /// All samples are equal.
        case pcm
        /// The recordings match despite re-encoding, a change of gain or trimming.
        case fingerprint
    }

    /// The group of each row, by split, or -1 if it has no recording. Groups are numbered in order of first appearance.
    let exact: [[Int32]]
    /// Like `exact`, but groups linked by matching fingerprints are merged under the number of one of them.
    let similar: [[Int32]]
    /// The pairs of `exact` groups whose fingerprints match.
    let pairs: [FingerprintMatches.Pair]
    /// The number of distinct recordings that are too short to match by fingerprint.
    let tooShort: Int
    /// The number of recordings that could not be decoded. They belong to no group.
    let undecoded: Int

    init(_ recordings: SplitRecordings, threads: Int) {
        undecoded = recordings.failures.count
        let fingerprints: [Fingerprint]
        (exact, fingerprints) = Self.exactGroups(recordings.profiles)
        tooShort = fingerprints.count { $0.activeFrameCount < FingerprintMatches.minFrames }
        pairs = FingerprintMatches(fingerprints, threads: threads).pairs
        var sets = UnionFind(count: fingerprints.count)
        for pair in pairs { sets.union(pair.a, pair.b) }
        var roots: [Int32] = []
        for group in 0..<Int32(fingerprints.count) { roots.append(sets.find(group)) }
        similar = exact.map { rows in rows.map { $0 < 0 ? -1 : roots[Int($0)] } }
    }

    func groups(_ variant: Variant) -> [[Int32]] { variant == .pcm ? exact : similar }

    /// Returns the group of each row, and the fingerprint of each group.
    private static func exactGroups(_ splits: [SpilledProfiles]) -> ([[Int32]], [Fingerprint]) {
        let rowCount = splits.reduce(0) { $0 + $1.count }
        var groupsByDigest = [AudioProfile.Digest: Int32](minimumCapacity: rowCount)
        var fingerprints: [Fingerprint] = []
        fingerprints.reserveCapacity(rowCount)
        let groups = splits.map { profiles in
            profiles.map { profile -> Int32 in
                guard let profile else { return -1 }
                if let known = groupsByDigest[profile.digest] { return known }
                let number = Int32(groupsByDigest.count)
                groupsByDigest[profile.digest] = number
                fingerprints.append(profile.fingerprint)
                return number
            }
        }
        return (groups, fingerprints)
    }
}
