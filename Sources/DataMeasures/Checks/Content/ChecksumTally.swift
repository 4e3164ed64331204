internal import Statistics

/// Counts the numbers that match a format, how many have a valid checksum, and how many would by chance.
struct ChecksumTally: Codable, BitwiseCopyable, Sendable {
    private(set) var seen = 0
    private(set) var valid = 0
    private(set) var byChance = 0.0
    /// The number of matches in formats without a checksum, which cannot be tested against chance.
    private(set) var withoutChecksum = 0
    private var variance = 0.0

    /// - Parameter chance: The probability that a random match is valid, or `nil` if the format has no checksum.
    mutating func add(isValid: Bool, chance: Double?) {
        guard let chance else {
            if isValid { withoutChecksum += 1 }
            return
        }
        seen += 1
        if isValid { valid += 1 }
        byChance += chance
        variance += chance * (1 - chance)
    }

    mutating func add(_ other: ChecksumTally) {
        seen += other.seen
        valid += other.valid
        byChance += other.byChance
        withoutChecksum += other.withoutChecksum
        variance += other.variance
    }

    /// Whether checksums are valid no more often than chance predicts, as in a column of order numbers.
    var isByChance: Bool {
        guard valid > 0, valid < seen else { return false }
        // The binomial tail probability of at least this many valid numbers, using the mean chance.
        return IncompleteBeta.value(Double(valid), Double(seen - valid + 1), byChance / Double(seen)) > 0.001
    }

    /// The amount by which `valid` exceeds its expected value plus three standard deviations.
    var excess: Double { max(0, Double(valid) - byChance - 3 * variance.squareRoot()) }
}
