internal import QuorumCore

/// The conventional names of splits, as found in `train.csv`, `oos_train` or a JSON key `test`.
package enum SplitWords {
    /// In display order: training first, test last.
    package static let ordered = Split.allCases.flatMap(\.names)

    /// What else downloads call their splits. In the CoNLL tasks, `testa` is for development.
    private static let otherNames: [String: String] = [
        "trainset": "train", "valset": "val", "validset": "valid", "devset": "dev", "devel": "dev", "testset": "test",
        "trainingset": "train", "validationset": "validation", "testingset": "test", "testa": "dev", "testb": "test",
    ]

    /// The split that a whole name stands for.
    package static func exactly(_ name: String) -> String? {
        let name = name.lowercased()
        return ordered.contains(name) ? name : otherNames[name]
    }

    /// The first word for a split in a name such as `train`, `oos_train` or `ClimateTrain`.
    package static func first(in name: String) -> String? {
        let spaced = zip(" " + name, name).map { $0.isLowercase && $1.isUppercase ? " \($1)" : "\($1)" }.joined()
        let words = [name, spaced].flatMap { $0.lowercased().split { !$0.isLetter } }.map(String.init)
        return words.first(where: ordered.contains) ?? words.lazy.compactMap(exactly).first
    }
}
