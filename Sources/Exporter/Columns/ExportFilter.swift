package import LabelStore
import QuorumCore
package import ServiceRecords

/// The conditions that an example must meet to be exported.
package struct ExportFilter: Sendable, Hashable, Codable, CustomStringConvertible {
    package private(set) var minSupport: Int?
    package private(set) var minAgreement: Double?
    /// The languages to keep, as codes or names; empty to keep all.
    package private(set) var languages: [String] = []
    /// The groups to keep; empty to keep all.
    package private(set) var groups: [String] = []
    /// Keeps the labels that people gave since this model's first prediction. It can be `ModelHistory.latest`.
    package private(set) var sinceModel: String?
    /// Keeps people's labels that differ from the task's prediction. Nil rather than false, so that manifests omit it.
    package private(set) var corrected: Bool?
    /// The conditions on labels, such as `verdict=pass`. Only a project's form can tell whether they are valid.
    package var keep: [String] { keptLabels ?? [] }

    /// Nil rather than empty, so that manifests omit it.
    private var keptLabels: [String]?

    private enum CodingKeys: String, CodingKey {
        case minSupport, minAgreement, languages, groups, sinceModel, corrected
        case keptLabels = "keep"
    }

    /// A filter that keeps every example.
    package init() {}

    package init(
        minSupport: Int? = nil, minAgreement: Double? = nil, languages: [String] = [], groups: [String] = [],
        sinceModel: String? = nil, corrected: Bool = false, keep: [String] = []
    ) throws(ExportError) {
        self.minSupport = minSupport
        self.minAgreement = minAgreement
        self.languages = Set(languages).sorted()
        self.groups = Set(groups).sorted()
        self.sinceModel = sinceModel
        self.corrected = corrected ? true : nil
        keptLabels = keep.isEmpty ? nil : Set(keep).sorted()
        try validate()
    }

    /// Replaces `ModelHistory.latest` with the model's name, so that an export records which model it was.
    ///
    /// - Throws: `ExportError` if the model had made no prediction when the version was frozen.
    package mutating func resolveModel(for version: DatasetVersion, in store: LabelStore) async throws(ExportError) {
        sinceModel = try await CorrectionSelector(self, version: version, store: store)?.model?.name
    }

    package var isEmpty: Bool { self == ExportFilter() }

    package var description: String {
        var conditions = keep
        if let minSupport { conditions.append("support of at least \(minSupport)") }
        if let minAgreement { conditions.append("agreement of at least \(minAgreement)") }
        for (name, values) in [("language", languages), ("group", groups)] where !values.isEmpty {
            conditions.append(name + " " + values.map(JSONBuilder.quoted).joined(separator: " or "))
        }
        if let sinceModel {
            conditions.append("a label that people gave since model \(JSONBuilder.quoted(sinceModel)) first predicted")
        }
        if corrected == true { conditions.append("a label that corrects a prediction") }
        return conditions.joined(separator: ", ")
    }

    func conditions(in form: Form) throws(ExportError) -> [KeepCondition] {
        do {
            return try [KeepCondition](parsing: keep, in: form)
        } catch {
            throw ExportError(
                .invalidSettings, "keep", error.message.withoutPeriod,
                remedy: "a condition names the question and its labels as the version has them")
        }
    }

    func validate() throws(ExportError) {
        if let minSupport, minSupport < 0 {
            throw ExportError(
                .invalidSettings, "minimum support", "\(minSupport) is negative",
                remedy: "give a number of answers, such as 3")
        }
        if let minAgreement, !(0...1).contains(minAgreement) {
            throw ExportError(
                .invalidSettings, "minimum agreement", "\(minAgreement) is out of range",
                remedy: "give a fraction from 0 to 1, such as 0.8")
        }
    }
}
