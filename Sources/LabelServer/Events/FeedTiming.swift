/// The timing of project event streams.
struct FeedTiming: Sendable {
    /// How often the database is polled. All subscribers share one poll.
    var pollInterval = Duration.seconds(1)
    /// How often a subscriber's access is checked again.
    var accessCheckInterval = Duration.seconds(5)
    /// The maximum time between writes. A connection that breaks without being closed is only detected by a write.
    var heartbeatInterval = Duration.seconds(15)
    var maxStreamDuration = Duration.seconds(900)

    static let `default` = FeedTiming()
}
