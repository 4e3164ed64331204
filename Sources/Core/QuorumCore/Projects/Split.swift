/// The partition of a dataset that an example belongs to.
package enum Split: String, Sendable, Codable, CaseIterable, Comparable {
    case train, validation, test

    /// Reads the name that a dataset gives a split, such as `dev`, `Testing` or `train-clean-100`.
    ///
    /// Returns nil if it names no split, or several.
    package init?(name: String) {
        let words = name.lowercased().split { !$0.isLetter }
        let named = Self.allCases.filter { split in words.contains { split.names.contains(String($0)) } }
        guard named.count == 1 else { return nil }
        self = named[0]
    }

    /// The words for this split, as on the Hugging Face Hub.
    package var names: [String] {
        switch self {
        case .train: ["train", "training"]
        case .validation: ["validation", "valid", "val", "dev"]
        case .test: ["test", "testing", "eval", "evaluation"]
        }
    }

    package static func < (lhs: Split, rhs: Split) -> Bool { lhs.order < rhs.order }

    private var order: Int {
        switch self {
        case .train: 0
        case .validation: 1
        case .test: 2
        }
    }
}

/// The fraction of examples in each split. Whole groups are assigned to splits, never single rows.
package struct SplitRatios: Sendable, Hashable, Codable {
    package let train: Double
    package let validation: Double
    package let test: Double

    package static let `default` = SplitRatios(unchecked: 0.8, 0.1, 0.1)

    private init(unchecked train: Double, _ validation: Double, _ test: Double) {
        self.train = train
        self.validation = validation
        self.test = test
    }

    /// - Throws: `SplitRatiosError` unless each ratio is in 0...1 and they sum to 1.
    package init(train: Double, validation: Double, test: Double) throws(SplitRatiosError) {
        let all = [train, validation, test]
        guard all.allSatisfy({ $0 >= 0 && $0 <= 1 }), abs(all.reduce(0, +) - 1) < 1e-9 else {
            throw SplitRatiosError(train: train, validation: validation, test: test)
        }
        self.init(unchecked: train, validation, test)
    }
}

package struct SplitRatiosError: Error, Explained, Equatable, CustomStringConvertible {
    package let train: Double
    package let validation: Double
    package let test: Double

    package var description: String { explanation.text }

    package var explanation: Message {
        "The split ratios (train \(train), validation \(validation), test \(test)) must each be from 0 to 1 "
            + "and add up to 1."
    }
}
