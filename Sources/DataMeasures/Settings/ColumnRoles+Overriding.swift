package import DatasetReader

extension ColumnRoles {
    /// These roles, except where `others` specify one. A column that they name loses the role that it has here.
    package func overridden(by others: ColumnRoles, hasSplits: Bool) -> ColumnRoles {
        let taken = Set(
            others.input + others.target + others.ignored + [others.label, others.text].compactMap { $0?.column })
        func free(_ role: Role?) -> Role? { role.flatMap { taken.contains($0.column) ? nil : $0 } }
        func list(_ own: [String], _ other: [String]) -> [String] {
            other.isEmpty ? own.filter { !taken.contains($0) } : other
        }
        let namesInput = others.text != nil || !others.input.isEmpty
        var roles = ColumnRoles(
            label: others.label ?? free(label), text: namesInput ? others.text : free(text), id: others.id ?? free(id),
            groups: others.groups.isEmpty ? groups : others.groups, time: others.time ?? time,
            protected: others.protected.isEmpty ? protected : others.protected,
            probabilities: others.probabilities ?? probabilities, audio: others.audio ?? audio,
            split: others.split ?? (hasSplits ? nil : split))
        roles.input = namesInput ? others.input : list(input, [])
        roles.target = list(target, others.target)
        roles.ignored = list(ignored, others.ignored)
        roles.mayBeAbsent = mayBeAbsent.subtracting(others.specifiedColumns).subtracting(taken)
        return roles
    }
}
