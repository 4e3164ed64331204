internal import DatasetReader

extension ClipFields.Role {
    /// The role by which the user can choose or ignore its column.
    var option: ImportRole? {
        switch self {
        case .audio: .audio
        case .id: .id
        case .transcript: .text
        case .label: .label
        case .hypothesis: .prediction
        case .annotator: .annotator
        case .group: .group
        case .speaker, .language, .split, .start, .end: nil
        }
    }
}

extension ClipFields.Choices {
    init(_ columns: ImportColumns) {
        self.init()
        for role in ClipFields.Role.allCases {
            guard let option = role.option else { continue }
            names[role] = columns.specified(option)
            if columns.ignored.contains(option) { ignored.insert(role) }
        }
    }
}
