internal import DatasetReader

/// A definition of when two rows are equal. Reports call it a variant.
enum RowEquality: String, Codable {
    /// The compared columns as written.
    case raw
    /// The compared columns, ignoring differences in case, white space and Unicode composition.
    case normalised
    /// All compared columns but the label and other targets.
    case features
    /// Only the normalised input of examples with parts, such as the prompt without the response.
    case prompts
    /// The columns of `raw` and the identifier. Checks use this definition only where chance explains other matches.
    case records
    /// The columns of `features` and the identifier.
    case recordFeatures = "record_features"

    /// The same definition without the identifier.
    var withoutIdentifier: RowEquality {
        switch self {
        case .records: .raw
        case .recordFeatures: .features
        case .raw, .normalised, .features, .prompts: self
        }
    }

    var comparesIdentifier: Bool { self != withoutIdentifier }

    var isNormalised: Bool { self == .normalised || self == .prompts }
}

extension MeasurementContext {
    /// The definitions that apply to this dataset.
    var variants: [RowEquality] {
        let compared = outline.comparedColumns
        guard !compared.isEmpty else { return [] }
        var variants = [RowEquality.raw]
        let hasText = outline.splits.indices.contains { split in
            compared.contains { outline.type(of: $0, in: split) == .utf8 }
        }
        if hasText { variants.append(.normalised) }
        let features = comparedColumns(.features)
        if !features.isEmpty, features.count < compared.count { variants.append(.features) }
        if schema.hasParts, features.count > 1 { variants.append(.prompts) }
        return variants
    }

    /// The definitions that compare only the model's input and not the label.
    var inputVariants: [RowEquality] {
        guard let label = roles.label?.column, outline.comparedColumns.contains(label) else { return variants }
        return variants.filter { $0 == .features }
    }

    /// The columns that a definition compares.
    func comparedColumns(_ variant: RowEquality) -> [String] {
        switch variant {
        case .raw, .normalised: outline.comparedColumns
        case .features:
            outline.comparedColumns.filter { $0 != roles.label?.column && !schema.targetColumns.contains($0) }
        case .prompts: [schema.inputColumn].compactMap { $0 }
        case .records, .recordFeatures:
            comparedColumns(variant.withoutIdentifier) + [roles.recordIdentifier].compactMap(\.self)
        }
    }
}
