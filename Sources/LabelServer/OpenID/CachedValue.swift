import LabelServices

/// A value that is fetched on first use and cached for a fixed time. Concurrent callers share one fetch.
actor CachedValue<Value: Sendable> {
    private let lifetime: Duration
    private let fetch: @Sendable () async throws -> Value
    private var cached: (value: Value, expiry: ContinuousClock.Instant)?
    private var inFlight: Task<Value, any Error>?

    init(cachedFor lifetime: Duration, _ fetch: @escaping @Sendable () async throws -> Value) {
        self.lifetime = lifetime
        self.fetch = fetch
    }

    func value(forceRefresh: Bool = false) async throws -> Value {
        if !forceRefresh, let cached, ContinuousClock.now < cached.expiry { return cached.value }
        if let inFlight { return try await inFlight.value }
        let task = Task { [fetch] in try await fetch() }
        inFlight = task
        defer { inFlight = nil }
        let value = try await task.value
        cached = (value, .now + lifetime)
        return value
    }
}
