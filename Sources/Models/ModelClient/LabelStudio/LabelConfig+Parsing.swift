internal import Consensus
package import LabelStudioXML
package import QuorumCore

extension LabelConfig {
    /// Checks that a user's configuration asks at least one of the project's questions.
    package static func validate(_ xml: String, for form: Form) throws(LabelConfigError) {
        guard let label = try LabelConfig(parsing: xml, for: form).controls.flatMap(\.unknownLabels).first else {
            return
        }
        throw LabelConfigError(
            "The labeling configuration has the label \"\(label)\", but the project does not; remove it or add it "
                + "to the project.")
    }

    /// Reads a user's configuration. Each question gets the control of its name, or else the first of those that fit best.
    ///
    /// Unknown labels are no error here: the project's labels may change, which should fail only the tasks concerned.
    init(parsing xml: String, for form: Form) throws(LabelConfigError) {
        let tags = try ConfigTag.all(in: xml)
        var found: [(control: Control, medium: MediaKind?)] = []
        var firstError: LabelConfigError?
        for question in form.backendQuestions {
            let types = ControlType.of(question.kind)?.tags.map { $0.lowercased() } ?? []
            var candidates: [(control: Control, medium: MediaKind?)] = []
            for (index, tag) in tags.enumerated() where types.contains(tag.type) {
                if question.kind == .relations {
                    candidates.append((Control(question: question, name: "relation", variables: []), nil))
                    continue
                }
                // Only transcripts can be put together from the answers about regions.
                guard let name = tag["name"],
                    tag.isSet("perRegion") == (question.each != nil) || question.kind == .transcription,
                    name == question.name || form[question: name] == nil,
                    !found.contains(where: { $0.control.name == name })
                else { continue }
                do {
                    candidates.append(try Control.reading(index, named: name, in: tags, for: question, of: form))
                } catch {
                    firstError = firstError ?? error
                }
            }
            // Among several questions the name decides, and for a single one the labels do.
            let own = candidates.first {
                $0.control.name == question.name && (form.mainQuestion == nil || $0.control.unknownLabels.isEmpty)
            }
            let best = own ?? candidates.min { $0.control.unknownLabels.count < $1.control.unknownLabels.count }
            let hasParents = form.parents(of: question).allSatisfy { parent in
                found.contains { $0.control.question == parent }
            }
            if let best, hasParents { found.append(best) }
        }
        guard let medium = found.first?.medium else {
            let list = form.backendQuestions.flatMap { ControlType.of($0.kind)?.tags ?? [] }.map { "<\($0)>" }
            throw firstError
                ?? LabelConfigError(
                    "No tag of the labeling configuration answers the project's question; add one of these: "
                        + "\(list.joined(separator: ", ")).")
        }
        let variables = Set(tags.flatMap(\.variables))
        var sources: [String: String] =
            form.hasSides ? ["prompt": form.fields[0].name, "text": form.fields[0].name] : [:]
        for (control, _) in found {
            for (variable, field) in zip(control.variables, form.subjects(of: control.question)) {
                sources[variable] = field
            }
        }
        for field in form.named.fields { sources[field.name] = field.name }
        self.init(
            xml: xml, form: form, medium: form.soleMedium ?? medium, controls: found.map(\.control), sources: sources,
            variables: variables.union(found.flatMap(\.control.variables)))
        otherControls = Set(tags.filter { $0["toName"] != nil }.compactMap { $0["name"] }).subtracting(
            controls.map(\.name))
    }
}

extension LabelConfig.Control {
    /// The control at this index, and the medium of what it is about.
    fileprivate static func reading(
        _ index: Int, named name: String, in tags: [ConfigTag], for question: QuestionSettings, of form: Form
    ) throws(LabelConfigError) -> (control: Self, medium: MediaKind?) {
        let (tag, kind) = (tags[index], question.kind)
        let objects = tag.list("toName").compactMap { name in tags.first { $0["name"] == name } }
        let (variables, count) = (objects.compactMap(\.field), form.subjects(of: question).count)
        guard objects.count == count, Set(variables).count == count, let medium = objects[0].medium,
            objects.allSatisfy({ $0.medium == kind.medium ?? medium })
        else {
            let example = LabelConfig(for: form, medium: form.soleMedium ?? .text)
            let type = (kind.medium ?? example.medium) == .audio ? "Audio" : "Text"
            let wanted = example.controls.first { $0.question == question }?.variables.map {
                "<\(type) value=\"$\($0)\">"
            }
            throw LabelConfigError(
                "The toName of \"\(name)\" in the labeling configuration must refer to the task's content, "
                    + "such as \((wanted ?? []).joined(separator: ", ")).")
        }
        var control = Self(question: question, name: name, variables: variables)
        switch tag.type {
        case "rating": control.starOffset = try starOffset(of: tag, on: question.scale ?? .default)
        case "choices", "taxonomy", "labels":
            control.labelsField = tag.field
            control.addLabels(of: index, in: tags)
        default: break
        }
        return (control, medium)
    }

    /// The stars must be the points of the scale. On a scale from 0, no star can also be the lowest point.
    private static func starOffset(of rating: ConfigTag, on scale: RatingScale) throws(LabelConfigError) -> Int {
        guard let stars = Int(rating["maxRating"] ?? "5"),
            stars == scale.points.count || (scale.lowest == 0 && stars == scale.highest)
        else {
            throw LabelConfigError(
                "The stars of the labeling configuration do not match the project's scale; set maxRating to "
                    + "\(scale.points.count).")
        }
        return scale.highest - stars
    }

    /// A result names a label by its alias if it has one, and a node of a taxonomy by its path. The project may use
    /// either name, and the path or only its end.
    private mutating func addLabels(of control: Int, in tags: [ConfigTag]) {
        let known = Set(question.scale?.points.map { String($0) } ?? question.labels)
        for option in tags.labels(of: control) {
            let paths = [option.aliases, option.values]
            let names = paths.map { $0.joined(separator: ConfigLabel.pathSeparator) }
            if let label = (names + paths.map { $0.joined(separator: "/") } + paths.compactMap(\.last)).first(
                where: known.contains)
            {
                labels[names[0]] = label
                labels[names[1]] = labels[names[1]] ?? label
            } else if option.isLeaf, !question.hasSpeakers {
                unknownLabels.append(names[1])
            }
        }
    }
}

extension ConfigTag {
    /// What an object shows, or nil if Quorum has no such tasks.
    fileprivate var medium: MediaKind? {
        switch type {
        case "text", "hypertext", "paragraphs": self["valueType"] == "url" ? nil : .text
        case "audio", "audioplus": .audio
        default: nil
        }
    }
}
