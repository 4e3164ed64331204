import QuorumCore
package import ServiceRecords

extension AudioSpan {
    /// The largest difference in seconds that the rounding of timestamps explains.
    private static let maxRounding = 0.05

    /// Returns whether the recording's timestamps jump ahead between the end of the previous chunk and this chunk.
    package func startsAfterJump(from previous: AudioSpan) -> Bool {
        startSample == previous.endSample && start - previous.end > Self.maxRounding
    }
}
