import QuorumCore

extension LabelConfig {
    /// Derives a configuration from a form. A project of one kind gets the names of Label Studio's templates, which many
    /// backends assume, and so do segments.
    init(for form: Form, medium: MediaKind) {
        let draft = SegmentDraft.all(of: form).first
        let usesTemplate = form.encoding == .bare || draft != nil
        let fields = draft == nil ? form.fields : [form.fields[0]]
        let template = fields.count > 1 ? ["prompt", "text1", "text2"] : [medium == .audio ? "audio" : "text"]
        var names: [String: String] = [:]
        var lines = ["<View>"]
        for (index, field) in fields.enumerated() {
            let isPlain = field.name.wholeMatch(of: /[A-Za-z_][A-Za-z0-9_]*/) != nil
            let name = usesTemplate ? template[index] : isPlain ? field.name : "field_\(index + 1)"
            names[field.name] = name
            let tag = index == 0 && medium == .audio ? "Audio" : field.type == .chat ? "Paragraphs" : "Text"
            let keys = field.type == .chat ? #" nameKey="role" textKey="content""# : ""
            lines.append(#"  <\#(tag) name="\#(name)" value="$\#(name)"\#(keys)/>"#)
        }
        var controls: [Control] = []
        for question in form.backendQuestions {
            guard let type = ControlType.of(question.kind) else { continue }
            let name = usesTemplate ? type.name ?? (medium == .audio ? "intent" : "sentiment") : question.name
            var control = Control(
                question: question, name: name, variables: form.subjects(of: question).compactMap { names[$0] })
            control.starOffset = question.scale.map { $0.lowest - 1 } ?? 0
            lines += Self.lines(of: control, as: type)
            controls.append(control)
        }
        if draft?.words != nil { lines.append(#"  <TextArea name="transcription" toName="audio" perRegion="true"/>"#) }
        self.init(
            xml: (lines + ["</View>"]).joined(separator: "\n"), form: form, medium: medium, controls: controls,
            sources: Dictionary(names.map { ($1, $0) }) { first, _ in first }, variables: Set(names.values))
    }

    private static func lines(of control: Control, as type: ControlType) -> [String] {
        let escaped = XMLEscaping.attribute.escaped
        let (question, tag) = (control.question, type.tags[0])
        let labels = question.hasSpeakers ? ["Speaker 1", "Speaker 2"] : question.labels
        let labelTag = ["Labels": "Label", "Relations": "Relation"][tag] ?? "Choice"
        var attributes = #" name="\#(escaped(control.name))" toName="\#(control.variables.joined(separator: ","))""#
        attributes +=
            question.kind == .rating ? #" maxRating="\#((question.scale ?? .default).points.count)""# : type.attributes
        if question.each != nil { attributes += #" perRegion="true""# }
        return ["  <\(tag)\(question.kind == .relations ? "" : attributes)>"]
            + labels.map { #"    <\#(labelTag) value="\#(escaped($0))"/>"# } + ["  </\(tag)>"]
    }
}

extension QuestionSettings {
    var hasSpeakers: Bool { kind == .segments && labels.isEmpty }
}
