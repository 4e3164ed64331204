import Foundation
import QuorumCore
import ServiceRecords

/// A request of the chat API, and what to change when a server rejects it.
struct ChatRequest {
    /// How the form of the answer is enforced, from the strictest way to none. The instructions always describe it.
    enum Format: Int {
        /// A schema that limits the length of lists and reasons, so that small models cannot repeat themselves forever.
        case boundedSchema
        /// A schema without those limits, which OpenAI's fine-tuned models and older versions of vLLM reject.
        case schema
        case jsonObject
        case text
    }

    /// The parts of a request that some models reject.
    struct Options {
        var format = Format.boundedSchema
        var asksForLogprobs = true
        var setsTemperature = true
        var hasSystemMessage = true
        /// OpenAI's reasoning models need `max_completion_tokens`. That is the second choice, because servers that do
        /// not know it ignore it, and then the output has no limit.
        var usesMaxTokens = true
    }

    let model: String
    let question: any ChatQuestion
    let item: ModelItem
    var options: Options
    /// In tokens, including those for thinking.
    var outputLimit: Int
    /// The lowest limit that is worth a request.
    var minOutputLimit = 32
    /// False once the server has rejected a higher limit.
    var mayGrow = true
    /// Text after the item.
    var padding = ""
    var wav: [UInt8]?
    /// As `data:` URLs.
    var pictures: [String] = []

    /// The text of the messages.
    var prompt: String { question.instructions(for: item) + question.message(for: item) }

    var body: [UInt8] {
        var members = [
            #""model":\#(model.quoted)"#, #""messages":\#(JSONTree.array(messages).json)"#,
            #""\#(options.usesMaxTokens ? "max_tokens" : "max_completion_tokens")":\#(outputLimit)"#,
        ]
        if options.setsTemperature { members.append(#""temperature":0"#) }
        if options.asksForLogprobs { members.append(#""logprobs":true"#) }
        if let responseFormat { members.append(#""response_format":\#(responseFormat)"#) }
        return Array("{\(members.joined(separator: ","))}".utf8)
    }

    private var messages: [JSONTree] {
        let text =
            (options.hasSystemMessage ? "" : question.instructions(for: item) + "\n\n# Item\n")
            + question.message(for: item)
            + padding
        var parts = [JSONTree.object(["type": .string("text"), "text": .string(text)])]
        for url in pictures {
            parts.append(.object(["type": .string("image_url"), "image_url": .object(["url": .string(url)])]))
        }
        if let wav {
            let audio = JSONTree.object(["data": .string(Data(wav).base64EncodedString()), "format": .string("wav")])
            parts.append(.object(["type": .string("input_audio"), "input_audio": audio]))
        }
        let content: JSONTree = parts.count == 1 ? .string(text) : .array(parts)
        let user = JSONTree.object(["role": .string("user"), "content": content])
        guard options.hasSystemMessage else { return [user] }
        return [.object(["role": .string("system"), "content": .string(question.instructions(for: item))]), user]
    }

    private var responseFormat: String? {
        switch options.format {
        case .boundedSchema, .schema:
            let schema = question.jsonSchema(for: item, isBounded: options.format == .boundedSchema)
            return #"{"type":"json_schema","json_schema":{"name":"answer","strict":true,"schema":\#(schema)}}"#
        case .jsonObject: return #"{"type":"json_object"}"#
        case .text: return nil
        }
    }
}

extension ChatRequest {
    /// The request without what the server objects to, or nil if no change can help. Each step gives something up, so
    /// the steps end.
    ///
    /// Servers have no common error codes, but nearly all name the parameter in their message.
    func fallback(after problem: ModelProblem) -> ChatRequest? {
        // OpenAI's reasoning models forbid logprobs with 403.
        let forbidsLogprobs = problem.status == 403 && problem.mentions("logprobs") && options.asksForLogprobs
        guard problem.code == .rejected || forbidsLogprobs, !problem.isContentFilter else { return nil }
        var next = self
        if options.asksForLogprobs, problem.mentions("logprobs") {
            next.options.asksForLogprobs = false
        } else if options.setsTemperature, problem.mentions("temperature") {
            next.options.setsTemperature = false
        } else if problem.isAboutSize {
            // This depends on the item's length, so it is not one of the options that are remembered.
            (next.outputLimit, next.mayGrow) = (outputLimit / 2, false)
            guard next.outputLimit >= minOutputLimit else { return nil }
        } else if problem.mentions("response_format", "schema", "grammar") {
            return withLooserFormat
        } else if options.hasSystemMessage, problem.mentions("system role", "'system'", "roles must alternate") {
            next.options.hasSystemMessage = false
        } else if options.usesMaxTokens, problem.mentions("max_tokens") {
            next.options.usesMaxTokens = false
        } else if options.asksForLogprobs {
            // The message names nothing, as is usual behind a gateway. Give up what is most often rejected first.
            next.options.asksForLogprobs = false
        } else if options.setsTemperature {
            next.options.setsTemperature = false
        } else {
            return withLooserFormat
        }
        return next
    }

    var withLooserFormat: ChatRequest? {
        guard let format = Format(rawValue: options.format.rawValue + 1) else { return nil }
        var next = self
        next.options.format = format
        // Both schemas are the same unless the answer has a list or a reason.
        return next.responseFormat == responseFormat ? next.withLooserFormat : next
    }
}

extension ModelProblem {
    /// Whether the provider screened the input and rejected it, as Azure and OpenAI do with 400.
    var isContentFilter: Bool { code == .rejected && mentions("content management policy", "usage policy") }

    /// Whether the prompt and the limit of tokens together exceed the context, or the account's tokens per minute.
    fileprivate var isAboutSize: Bool {
        status == 413
            || mentions(
                "context length", "context size", "too long", "tokens is too large", "less than", "request too large")
    }

    fileprivate func mentions(_ phrases: String...) -> Bool {
        let message = detail?.lowercased() ?? ""
        return phrases.contains { message.contains($0) }
    }
}

extension String {
    /// The string as a JSON literal.
    var quoted: String { JSONTree.string(self).json }
}
