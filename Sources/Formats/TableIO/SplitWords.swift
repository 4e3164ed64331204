internal import QuorumCore

/// The conventional names of splits, as found in `train.csv`, `oos_train` or a JSON key `test`.
package enum SplitWords {
    /// In display order: training first, test last.
    package static let ordered = Split.allCases.flatMap(\.names)

    /// The first word for a split in a name such as `train`, `oos_train` or `ClimateTrain`.
    package static func first(in name: String) -> String? {
        let spaced = zip(" " + name, name).map { $0.isLowercase && $1.isUppercase ? " \($1)" : "\($1)" }.joined()
        return [name, spaced].lazy.flatMap { $0.lowercased().split { !$0.isLetter } }.map(String.init)
            .first(where: ordered.contains)
    }
}
