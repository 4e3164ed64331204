internal import DatasetReader

/// Distinguishes class labels from regression targets, such as prices.
extension MeasuredData {
    /// The reason to skip a check that needs classes, or nil if the labels are classes.
    var reasonForNoClasses: String? {
        labelCodes.flatMap { LabelKind(ValueCounts($0)).reasonForNoClasses(in: labelColumn!) }
    }

    /// The labels of all splits, if they are classes.
    var classCodes: ValueCodes? { labelIsContinuous ? nil : labelCodes }
}
