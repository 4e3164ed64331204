import Exporter
package import LabelStore
import QuorumCore
package import ServiceRecords

extension ExportRequest {
    private static let maxTextLength = 1000
    private static let maxFilterValues = 200
    private static let minShardSize: Int64 = 1_000_000

    /// Returns the request with sorted lists and without defaults, so that equivalent requests are equal.
    ///
    /// - Throws: `DomainError` that names the invalid field.
    package func validated(for project: Project, parseGate: GateRules.Parser?) throws -> ExportRequest {
        let suitable = ExportFormat.allCases.filter {
            $0.suits(project.form)
                || (project.kind == .form || keep?.isEmpty == false) && $0.suitsChats(of: project.form)
        }
        let chosen = try FieldRules.choice(
            ExportFormat(rawValue: format)?.rawValue ?? format, field: "format", from: suitable
        )
        var request = self
        request.keep = try Self.filterValues(keep, field: "keep")
        _ = try [KeepCondition](parsing: request.keep ?? [], in: project.form)
        let subject = try validatedSubject(of: project, in: chosen)
        let info = chosen.info
        let kind = subject.question?.kind ?? project.kind
        try checkFeatures(in: info, medium: project.medium)
        guard minSupport ?? 0 >= 0 else {
            throw DomainError.invalid("min_support", "\"min_support\" must be 0 or more.")
        }
        guard (0.0...1.0).contains(minAgreement ?? 0) else {
            throw DomainError.invalid("min_agreement", "\"min_agreement\" must be a number from 0 to 1.")
        }
        request.format = info.name
        request.question = question == nil ? nil : subject.questionName
        request.reason = try reason.map { try FieldRules.name($0, field: "reason", maxLength: Self.maxTextLength) }
        request.failOn = try validatedRules(parseGate)
        request.columns = try validatedColumns(in: info)
        request.tags = try validatedTags(kind: kind)
        request.languages = try Self.filterValues(languages, field: "languages")
        request.groups = try Self.filterValues(groups, field: "groups")
        request.styles = try validatedStyles(of: chosen)
        try request.checkTimeOptions(of: chosen)
        do {

            _ = try ExportMetadata(url: url, creator: creator, licence: licence)
        } catch {
            throw DomainError.invalid("url", "\(error).")
        }
        for (field, text) in [("url", url), ("creator", creator), ("licence", licence)] {
            _ = try FieldRules.optionalName(text, field: field, maxLength: Self.maxTextLength)
        }
        // Each shard is a file on the server.
        guard shardSize ?? Self.minShardSize >= Self.minShardSize else {
            throw DomainError.invalid("shard_size", "\"shard_size\" must be at least \(Self.minShardSize) bytes.")
        }
        if dtype == FeatureDType.float32.rawValue { request.dtype = nil }
        if minSupport == 0 { request.minSupport = nil }
        if minAgreement == 0 { request.minAgreement = nil }
        if omitTooLong == false { request.omitTooLong = nil }
        if corrected == false { request.corrected = nil }
        return request
    }

    /// Replaces `latest` with the model's name, so that both requests share one export.
    ///
    /// - Throws: `DomainError` if the model had made no prediction when the version was frozen.
    package mutating func resolveModel(for version: DatasetVersion, in store: LabelStore) async throws {
        guard sinceModel != nil || corrected == true else { return }
        let history = try await store.models.modelHistory(of: version.project, until: version.createdAt)
        guard !history.models.isEmpty else {
            throw DomainError.invalid(
                sinceModel == nil ? "corrected" : "since_model",
                "No model had made a prediction when \(version.name) was frozen; export a later version.")
        }
        guard let sinceModel else { return }
        guard let model = history.model(named: sinceModel) else {
            throw DomainError.invalid(
                "since_model",
                "This model had made no prediction when \(version.name) was frozen; choose one of \(history.listing).")
        }
        self.sinceModel = model.name
    }

    /// Returns what the user should know about a valid request.
    func notes(for project: Project, in store: LabelStore) async throws -> [Message] {
        guard let format = ExportFormat(rawValue: format),
            let warning = try await GraderWarning(on: format, options: subjectOptions(), of: project, in: store)
        else { return [] }
        let note: Message =
            "The rows teach a model to answer the question \"\(warning.question)\". To train on the chats themselves, "
            + "send \"keep\" with a condition such as \(warning.condition). To train a grader without this note, send "
            + "\"question\"."
        return [note]
    }

    /// The options that decide what the rows are.
    private func subjectOptions() throws -> ExportOptions {
        var options = ExportOptions(filter: try ExportFilter(keep: keep ?? []))
        options.question = question
        options.choose((styles ?? []).compactMap(ExportStyle.init))
        return options
    }

    private func validatedSubject(of project: Project, in format: ExportFormat) throws -> ExportSubject {
        let options = try subjectOptions()
        do {
            return try ExportSubject(format, options: options, of: project)
        } catch {
            let hasStyle = options.styles?.contains(.chats) == true
            if hasStyle || question == nil && !options.filter.keep.isEmpty {
                throw DomainError.invalid(hasStyle ? "styles" : "question", "\(error.explanation).")
            }
            let names = format.questions(of: project.form).map(\.name).joined(separator: ", ")
            guard names.isEmpty else {
                throw DomainError.invalid("question", "Choose one of the questions that fit this format: \(names).")
            }
            if question == nil, format.suitsChats(of: project.form) {
                throw DomainError.invalid("keep", "\(error.explanation).")
            }
            throw DomainError.invalid("question", "No question fits this format on its own; export the whole form.")
        }
    }

    private func checkFeatures(in info: FormatInfo, medium: MediaKind?) throws {
        if omitTooLong == true, features.flatMap(FeatureKind.init(rawValue:))?.isWhisper != true {
            throw DomainError.invalid("omit_too_long", "Only Whisper limits the length; choose its features.")
        }
        guard let features else {
            if dtype == nil { return }
            throw DomainError.invalid("dtype", "\"dtype\" applies to features; add \"features\", or omit it.")
        }
        _ = try FieldRules.choice(features, field: "features", of: FeatureKind.self)
        if let dtype { _ = try FieldRules.choice(dtype, field: "dtype", of: FeatureDType.self) }
        guard medium != .text else {
            throw DomainError.invalid("features", "Features are computed from recordings, and this project has none.")
        }
        guard info.storesFeatures else {
            let formats = ExportFormat.allCases.filter(\.info.storesFeatures).map(\.rawValue).joined(separator: ", ")
            throw DomainError.invalid("features", "The format \(format) cannot hold features; use one of: \(formats).")
        }
    }

    /// Validates `failOn`, the quality gate's rules. Returns nil for the default rules.
    private func validatedRules(_ parse: GateRules.Parser?) throws -> String? {
        guard let failOn, failOn != defaultGateRules else { return nil }
        let text = try FieldRules.name(failOn, field: "fail_on", maxLength: Self.maxTextLength)
        guard let parse else { return text }
        let rules: GateRules
        do {
            rules = try parse(text)
        } catch {
            throw DomainError.invalid("fail_on", "\"fail_on\": \(error)")
        }
        guard !rules.needsComparison else {
            throw DomainError.invalid("fail_on", "An export has no earlier report to compare with; omit \"new\".")
        }
        guard !rules.coversChecks else { return text }
        // The rules cover no check, so the gate is off and there is no failure for a `reason` to accept.
        guard reason == nil else {
            throw DomainError.invalid("reason", "There is nothing to accept if \"fail_on\" is none; omit one of them.")
        }
        return GateResult.notChecked.failOn
    }

    private func validatedStyles(of format: ExportFormat) throws -> [String]? {
        let hasLimits = maxLineLength != nil || maxLines != nil || maxCueSeconds != nil
        let styles = (styles ?? []) + (hasLimits ? [ExportStyle.captions.rawValue] : [])
        guard !styles.isEmpty else { return nil }
        for name in styles
        where try !FieldRules.choice(name, field: "styles", of: ExportStyle.self).formats.contains(format) {
            throw DomainError.invalid("styles", "The format \(format.rawValue) has no style \(name); omit it.")
        }
        return Set(styles).sorted()
    }

    private func checkTimeOptions(of format: ExportFormat) throws {
        _ = try FieldRules.integer(maxLineLength, field: "max_line_length", in: CaptionLimits.lineLengthRange)
        _ = try FieldRules.integer(maxLines, field: "max_lines", in: CaptionLimits.linesRange)
        if let maxCueSeconds, !CaptionLimits.secondsRange.contains(maxCueSeconds) {
            throw DomainError.invalid("max_cue_seconds", "A cue can last from 1 to 60 seconds.")
        }
        var options = ExportOptions(columns: try ExtraColumn.parse(columns ?? []))
        options.choose((styles ?? []).compactMap(ExportStyle.init))
        guard align == nil || format.usesWordTimes(with: options) else {
            throw DomainError.invalid("align", ExportFormat.noWordTimes)
        }
    }

    private func validatedTags(kind: TaskKind) throws -> String? {
        guard let tags, try FieldRules.choice(tags, field: "tags", of: TagHandling.self) != .keep else { return nil }
        guard kind == .transcription else {
            throw DomainError.invalid("tags", "Only transcripts have tags; omit \"tags\".")
        }
        return tags
    }

    private func validatedColumns(in info: FormatInfo) throws -> [String]? {
        guard let columns, !columns.isEmpty else { return nil }
        guard info.storesExtraColumns else {
            throw DomainError.invalid("columns", "The format \(format) cannot hold extra columns; omit \"columns\".")
        }
        for column in columns where column != Self.allColumns {
            _ = try FieldRules.choice(column, field: "columns", of: ExtraColumn.self)
        }
        return columns.contains(Self.allColumns) ? [Self.allColumns] : Set(columns).sorted()
    }

    private static func filterValues(_ values: [String]?, field: String) throws -> [String]? {
        guard let values, !values.isEmpty else { return nil }
        guard values.count <= maxFilterValues, !values.contains("") else {
            throw DomainError.invalid(
                field, "\"\(field)\" must have at most \(maxFilterValues) values, none of them empty.")
        }
        return try Set(values).sorted().map { try FieldRules.text($0, field: field, maxLength: maxTextLength) }
    }
}
