import Foundation
import LabelServices
import LabelStudioXML
import ModelClient
import QuorumCore
import ServiceRecords

/// A model's settings as a client sends them. Omitted fields take their defaults, except for the key.
struct ModelDraft: Decodable, Sendable, ConstrainedSchema {
    struct Limits: Decodable, Sendable, ConstrainedSchema {
        static let constraints: [String: JSONSchema] = [
            "requests_per_minute": .range(ModelLimits.requestsPerMinuteRange),
            "concurrency": .range(ModelLimits.concurrencyRange), "timeout": .range(ModelLimits.timeoutRange),
            "batch_size": .range(ModelLimits.batchSizeRange), "window": .range(ModelLimits.windowRange),
            "max_tokens": .range(ModelLimits.maxTokensRange),
        ]

        let requestsPerMinute: Int?
        let concurrency: Int?
        let timeout: Int?
        let batchSize: Int?
        let window: Int?
        let maxTokens: Int?
        let spending: Double?
    }

    struct Prices: Decodable, Sendable {
        let currency: String?
        let request: Double?
        let audioMinute: Double?
        let millionInputTokens: Double?
        let millionOutputTokens: Double?
    }

    static let constraints: [String: JSONSchema] = ["name": .nonEmptyString]

    let api: ModelAPI
    /// The address of the model's server. Omit it for one of `list_local_models`.
    let url: String?
    let name: String
    let version: String?
    /// The key for the model's server. Omit it to keep the stored key, or send an empty one to remove it.
    let key: String?
    let keyVariable: String?
    let prompt: String?
    /// Whether a chat model writes a reason before its answer. The default is true, unless `limits.max_tokens` is
    /// below 256 or the connected chat model writes none.
    let reasons: Bool?
    let labelConfig: String?
    let quorumUrl: String?
    let automatic: Bool?
    /// Whether a transcribing model also gets the chunks in which no speech was found, such as songs. The default is
    /// the connected model's choice, or else false. Turning it on sends the tasks again that got no suggestion.
    let allChunks: Bool?
    let limits: Limits?
    let prices: Prices?
}

extension ModelDraft {
    /// - Throws: `DomainError` that names the invalid field.
    func settings(for question: ModelQuestion, localModels: [String]) throws -> ModelSettings {
        if let objection = question.objection(to: api) { throw DomainError.invalid("api", objection) }
        guard question.protocols.contains(api) else {
            let choices = question.protocols.map(\.rawValue).joined(separator: " or ")
            throw DomainError.invalid("api", "This protocol cannot answer the project's question; choose \(choices).")
        }
        var settings = try ModelSettings(
            api: api, url: FieldRules.trimmed(url ?? ""), name: FieldRules.name(name, field: "name", maxLength: 120))
        guard !settings.url.isEmpty || settings.isLocal && localModels.contains(settings.name) else {
            throw DomainError.invalid("url", "Enter the address of the model's server; Quorum cannot run this model.")
        }
        settings.version = try FieldRules.optionalName(version, field: "version", maxLength: 60)
        settings.prompt = try Self.text(prompt, field: "prompt")
        if api == .labelStudio { settings.labelConfig = try validatedLabelConfig(for: question.form) }
        settings.limits = try limits?.validated() ?? ModelLimits()
        settings.askForReasons(reasons)
        settings.prices = try prices?.validated() ?? ModelPrices()
        if settings.limits.spending != nil, settings.prices.isFree {
            throw DomainError.invalid("limits.spending", "A spending limit needs prices; enter what the model costs.")
        }
        return settings
    }

    private func validatedLabelConfig(for form: Form) throws -> String? {
        guard let xml = try Self.text(labelConfig, field: "label_config") else { return nil }
        do {
            try LabelConfig.validate(xml, for: form)
        } catch {
            throw DomainError.invalid("label_config", error.message)
        }
        return xml
    }

    private static func text(_ text: String?, field: String) throws -> String? {
        let text = try FieldRules.trimmed(FieldRules.text(text ?? "", field: field, maxLength: 20_000))
        return text.isEmpty ? nil : text
    }
}

extension ModelDraft.Limits {
    fileprivate func validated() throws -> ModelLimits {
        func checked(_ value: Int?, _ field: String, in range: ClosedRange<Int>) throws -> Int? {
            try FieldRules.integer(value, field: "limits.\(field)", in: range)
        }
        var limits = ModelLimits()
        limits.requestsPerMinute = try checked(
            requestsPerMinute, "requests_per_minute", in: ModelLimits.requestsPerMinuteRange)
        limits.concurrency =
            try checked(concurrency, "concurrency", in: ModelLimits.concurrencyRange) ?? limits.concurrency
        limits.timeout = try checked(timeout, "timeout", in: ModelLimits.timeoutRange) ?? limits.timeout
        limits.batchSize = try checked(batchSize, "batch_size", in: ModelLimits.batchSizeRange) ?? limits.batchSize
        limits.window = try checked(window, "window", in: ModelLimits.windowRange) ?? limits.window
        limits.maxTokens = try checked(maxTokens, "max_tokens", in: ModelLimits.maxTokensRange)
        limits.spending = try amount(spending, "limits.spending")
        return limits
    }
}

extension ModelDraft.Prices {
    fileprivate func validated() throws -> ModelPrices {
        var prices = ModelPrices()
        prices.currency = currency?.uppercased() ?? prices.currency
        guard prices.currency.wholeMatch(of: /[A-Z]{3}/.matchingSemantics(.unicodeScalar)) != nil else {
            throw DomainError.invalid("prices.currency", "The currency must be a code of three letters, such as EUR.")
        }
        prices.request = try amount(request, "prices.request") ?? 0
        prices.audioMinute = try amount(audioMinute, "prices.audio_minute") ?? 0
        prices.millionInputTokens = try amount(millionInputTokens, "prices.million_input_tokens") ?? 0
        prices.millionOutputTokens = try amount(millionOutputTokens, "prices.million_output_tokens") ?? 0
        return prices
    }
}

private func amount(_ value: Double?, _ field: String) throws -> Double? {
    guard let value, !ModelPrices.range.contains(value) else { return value }
    throw DomainError.invalid(field, "\"\(field)\" must be an amount from 0 to \(Int(ModelPrices.range.upperBound)).")
}
