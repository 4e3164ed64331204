package import QuorumCore

/// The texts of a `SplitPreview` that belong in one split. Each set lists texts by their index.
package struct TextTies {
    /// The one place where freezing asks which texts belong together. Returns nil if no texts can be compared.
    package typealias Search = @Sendable (SplitPreview) -> TextTies?

    /// These sets may move a group out of the split that an earlier version gave it. The others place only new groups.
    let nearDuplicates: [[Int]]
    /// The quality gate stops an export that divides these sets.
    let required: [[Int]]
    /// The report only warns about these sets, so they are the first to be given up.
    let preferred: [[Int]]
    /// Returns the further sets that are found only between given splits.
    let leaks: ([Split: [Int]]) -> [[Int]]

    package init(
        nearDuplicates: [[Int]], required: [[Int]], preferred: [[Int]], leaks: @escaping ([Split: [Int]]) -> [[Int]]
    ) {
        self.nearDuplicates = nearDuplicates
        self.required = required
        self.preferred = preferred
        self.leaks = leaks
    }
}

/// The `TextTies` that a version's splits divide.
package struct DividedTexts: Sendable {
    /// Whether near duplicates connect too many groups to stay in one split.
    package internal(set) var hasNearDuplicates = false
    /// Whether other ties were given up, because they would leave too little for training or testing.
    package internal(set) var hasAbandonedTies = false
    /// The number of tied tasks that are divided because some of their groups already had different splits.
    package internal(set) var placedApart = 0
}
