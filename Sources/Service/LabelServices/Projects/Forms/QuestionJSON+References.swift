import Consensus
import DatasetReader
import LabelStore
import QuorumCore

/// Validates what a question says about fields and earlier questions.
extension QuestionJSON {
    /// - Parameter form: All fields, and the questions before this one.
    func link(_ question: inout QuestionSettings, to form: Form) throws {
        let regions = form.questions.filter { $0.each == nil && $0.question is any RegionQuestion }.map(\.name)
        let lists = form.fields.filter(\.hasElements).map(\.name)
        let isAskedOnce = [.pairwise, .segments, .relations].contains(question.kind)
        question.each = try Self.reference(self.each, "each", among: isAskedOnce ? [] : lists + regions)
        let list = question.each.flatMap { form[field: $0] }
        question.role = try FieldRules.optionalName(role, field: "role", maxLength: LabelLimits.list.length)
        if question.role != nil, list?.isList != false { throw Self.inapplicable("role") }
        question.isAboutCalls = calls == true
        if question.isAboutCalls { try checkCalls(in: list) }

        // The field that it is asked about comes first, to be the default. One element of it counts as one text.
        // A tool call has no text to mark or correct.
        let own = question.isAboutCalls ? nil : list
        let single = (own.map { [$0] } ?? []) + form.fields.filter { !$0.hasElements }
        let texts = single.filter { $0.type.isText || $0.type == .chat && !$0.isList }.map(\.name)
        let medium = question.kind.hasTextPair ? nil : question.kind.medium
        var subjects = medium == nil ? [] : medium == .text ? texts : single.filter { $0.type == .audio }.map(\.name)
        if let medium, subjects.isEmpty {
            throw DomainError.invalid("on", "This question needs a field of the type \(medium.rawValue); add one.")
        }
        if question.kind == .segments {
            guard form.medium == .audio else {
                throw DomainError.invalid(
                    "on", "Segments are marked on the main field; make the recording the first field.")
            }
            subjects = [form.fields[0].name]
        } else if question.kind == .relations {
            subjects = regions.reversed() + lists
            guard !subjects.isEmpty else {
                throw DomainError.invalid("on", "Relations link spans, segments, turns or items; ask for spans first.")
            }
        }
        question.on = try Self.reference(on, "on", among: subjects) ?? subjects.first
        let hasPlace = question.each != nil || question.on != nil || question.kind.hasTextPair
        question.wording.about = try Self.reference(
            about, "about", among: hasPlace ? [] : form.fields.filter { !$0.isList }.map(\.name))
        question.prefill = try Self.reference(
            prefill, "prefill", among: question.kind.answerShape == .text ? texts : [])
        question.options = try optionFields(of: question, in: form)
        for (name, list) in (when ?? [:]).sorted(by: { $0.key < $1.key }) {
            question.when[name] = try Self.condition(on: name, list.values, of: question, in: form)
        }

        // Everybody marks their own regions, so there are no texts to offer for them.
        guard question.matching.match == .verify, form.regions(of: question) != nil else { return }
        _ = try Self.reference(match, "match", among: question.kind.matches.dropFirst().map(\.rawValue))
        question.matching.match = .answer
    }

    /// - Parameter list: The field that `each` names.
    private func checkCalls(in list: FormField?) throws {
        guard let list, list.type == .chat, !list.isList else {
            throw DomainError.invalid("calls", "Only a chat has tool calls; set \"each\" to a field of the type chat.")
        }
        guard role == nil else {
            throw DomainError.invalid("calls", "A question is about tool calls or about turns; leave out \"role\".")
        }
    }

    private func optionFields(of question: QuestionSettings, in form: Form) throws -> [String] {
        guard let counts = question.kind.optionCounts, question.labels.isEmpty else {
            guard options == nil else { throw Self.inapplicable("options") }
            return []
        }
        let lists = form.fields.filter(\.isList)
        let last = form.fields.suffix(min(max(form.fields.count - 1, 2), counts.upperBound))
        let names = options?.values ?? (lists.count == 1 ? lists : Array(last)).map(\.name)
        let fields = Set(names).compactMap { form[field: $0] }
        let isValid =
            fields.count == 1
            ? fields[0].isList || fields[0].hasElements && question.kind.isChoice
            : counts.contains(fields.count) && !fields.contains(where: \.isList)
        guard fields.count != names.count || !isValid else { return names }
        throw counts == 2...2
            ? DomainError.invalid("options", "A comparison needs two fields, or one list of two; name them.")
            : DomainError.invalid(
                "options", "The options are one list, or 2 to \(counts.upperBound) fields; name them.")
    }

    private static func condition(
        on name: String, _ values: [String], of question: QuestionSettings, in form: Form
    ) throws -> [String] {
        let parents = form.questions.filter {
            !$0.conditionValues.isEmpty && ($0.each == nil || $0.hasSameElements(as: question))
        }
        guard let parent = parents.first(where: { $0.name == name }) else {
            throw DomainError.invalid(
                "when", "\"\(name.prefix(100))\" is no earlier choice or rating about the same thing; name one.")
        }
        let (allowed, listed) = (
            parent.conditionValues, Set(parent.matching.match == .path ? PathNotation.paths(values) : values)
        )
        if let unknown = values.isEmpty ? "" : listed.subtracting(allowed).min() {
            _ = try reference(unknown, "when.\(name)", among: allowed)
        }
        return allowed.filter(listed.contains)
    }

    private static func reference(_ name: String?, _ field: String, among names: [String]) throws -> String? {
        guard let name else { return nil }
        guard !names.isEmpty else { throw inapplicable(field) }
        return try FieldRules.choice(name, field: field, among: names)
    }

    static func inapplicable(_ field: String) -> DomainError {
        .invalid(field, "\"\(field)\" does not apply to this question and these fields; leave it out.")
    }
}

extension QuestionSettings {
    /// What a later question's `when` can list.
    fileprivate var conditionValues: [String] {
        scale?.points.map(String.init) ?? kind.fixedLabels ?? (hasLabels ? labels : [])
    }
}
