package import AudioAnalysis

/// A decoder that remembers the profiles of whole files, so that later runs need not decode them.
package protocol ProfileKeeping: AudioReading {
    /// Returns the profiles that are known, by path. The other files are read next, in this order.
    func keptProfiles(of paths: [String]) -> [String: AudioProfile]

    /// Takes the profiles that the last call of `keptProfiles(of:)` lacked.
    func keep(_ profiles: [String: AudioProfile])
}
