internal import Consensus
internal import DatasetReader
import QuorumCore
internal import ServiceRecords

/// A labeling configuration: the XML that tells a Label Studio backend what to read in a task and what to answer.
/// `ConfigTag` explains its terms.
package struct LabelConfig: Sendable, Hashable {
    /// The tag that answers a question.
    struct Control: Sendable, Hashable {
        let question: QuestionSettings
        let name: String
        /// The fields of the data that it refers to: one, or the two of a pair.
        let variables: [String]
        /// The field that lists its labels, if the XML does not.
        var labelsField: String?
        /// The question's label for each name that a result may use instead, such as an alias.
        var labels: [String: String] = [:]
        /// Its labels that the question does not have.
        var unknownLabels: [String] = []
        /// What to add to a number of stars to get a point on the question's scale.
        var starOffset = 0
    }

    let xml: String
    let form: Form
    let medium: MediaKind
    let controls: [Control]
    /// The form's field for each `$variable` that shows one.
    let sources: [String: String]
    /// Every `$variable` that the XML mentions.
    let variables: Set<String>
    /// Controls whose results are of no interest.
    var otherControls: Set<String> = []

    /// An item as the `data` of a task. Of its metadata, only the fields that the XML mentions are included.
    func data(of item: ModelItem, audio: any ModelAudio) throws -> JSONTree {
        var values = item.fields(of: form).values
        if item.audio != nil { values[form.fields[0].name] = .string(try audio.url(of: item)) }
        let metadata = item.text?.metadata.flatMap(JSONTree.init)
        var data: [String: JSONTree] = [:]
        for name in variables {
            let value = sources[name].map { values[$0] } ?? metadata?[name]
            let isList = sources[name].flatMap { form[field: $0] }.map { $0.isList && $0.type.isText } == true
            data[name] =
                isList ? .string((value?.elements ?? []).map(\.cell).joined(separator: "\n\n")) : value ?? .string("")
        }
        for control in controls {
            guard let field = control.labelsField else { continue }
            data[field] = .array(control.question.labels.map { .object(["value": .string($0)]) })
        }
        return .object(data)
    }
}

extension ModelItem {
    func fields(of form: Form) -> TaskFields {
        TaskFields(of: form, text: text?.text, metadata: content.metadata, pair: text?.pair)
    }
}

extension Form {
    /// The fields that a control for this question refers to.
    func subjects(of question: QuestionSettings) -> [String] {
        if !question.options.isEmpty { return question.options }
        if let parent = regions(of: question)?.settings { return subjects(of: parent) }
        return [question.on ?? question.prefill.flatMap { medium == .text ? $0 : nil } ?? fields[0].name]
    }
}
