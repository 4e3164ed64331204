import QuorumCore
package import ServiceRecords

/// The model that writes a project's predictions.
package struct ConnectedModel: Sendable, Hashable {
    package enum Key: Sendable, Hashable {
        /// Encrypted with a secret that is not in the database.
        case sealed(String)
        /// The name of an environment variable of the workers.
        case variable(String)
    }

    package let settings: ModelSettings
    package let key: Key?
    /// The address at which a Label Studio backend downloads audio from Quorum.
    package let quorumURL: String?
    /// Whether new tasks are sent to the model as they arrive.
    package let isAutomatic: Bool
    /// Whether a transcribing model also gets the chunks in which the chunker found no speech.
    package let sendsAllChunks: Bool

    package init(settings: ModelSettings, key: Key?, quorumURL: String?, isAutomatic: Bool, sendsAllChunks: Bool) {
        self.settings = settings
        self.key = key
        self.quorumURL = quorumURL
        self.isAutomatic = isAutomatic
        self.sendsAllChunks = sendsAllChunks
    }

    package var sealedKey: String? {
        if case .sealed(let text) = key { text } else { nil }
    }

    package var keyVariable: String? {
        if case .variable(let name) = key { name } else { nil }
    }
}

extension ModelAPI: ColumnValue {}

extension ConnectedModel: RowRecord {
    /// Columns of `model`.
    static let columns: ColumnList = """
        api, url, name, version, prompt, reasons, label_config, requests_per_minute, concurrency, timeout, batch_size, \
        window_seconds, max_tokens, spending_limit, currency, request_price, audio_price, input_price, output_price, \
        sealed_key, key_variable, quorum_url, automatic, all_chunks
        """

    /// The values of `columns`.
    var values: [any SQLConvertible] {
        let (limits, prices) = (settings.limits, settings.prices)
        return [
            settings.api.rawValue, settings.url, settings.name, settings.version, settings.prompt,
            settings.asksForReasons, settings.labelConfig, limits.requestsPerMinute, limits.concurrency, limits.timeout,
            limits.batchSize, limits.window,
            limits.maxTokens, limits.spending, prices.currency, prices.request, prices.audioMinute,
            prices.millionInputTokens, prices.millionOutputTokens, sealedKey, keyVariable, quorumURL, isAutomatic,
            sendsAllChunks,
        ]
    }

    init(row: inout Row) throws(StoreError) {
        var settings = try ModelSettings(api: row.next(), url: row.next(), name: row.next())
        settings.version = try row.next()
        settings.prompt = try row.next()
        settings.asksForReasons = try row.next()
        settings.labelConfig = try row.next()
        settings.limits.requestsPerMinute = try row.next()
        settings.limits.concurrency = try row.next()
        settings.limits.timeout = try row.next()
        settings.limits.batchSize = try row.next()
        settings.limits.window = try row.next()
        settings.limits.maxTokens = try row.next()
        settings.limits.spending = try row.next()
        settings.prices.currency = try row.next()
        settings.prices.request = try row.next()
        settings.prices.audioMinute = try row.next()
        settings.prices.millionInputTokens = try row.next()
        settings.prices.millionOutputTokens = try row.next()
        let (sealedKey, keyVariable) = try (row.next(String?.self), row.next(String?.self))
        try self.init(
            settings: settings, key: sealedKey.map(Key.sealed) ?? keyVariable.map(Key.variable), quorumURL: row.next(),
            isAutomatic: row.next(), sendsAllChunks: row.next())
    }
}
