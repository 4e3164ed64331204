package import QuorumCore

/// A question whose answer is a list of regions, spans or segments. Later questions can be asked about each of them.
package protocol RegionQuestion: MarkingQuestion {
    /// For each region of `label`, the position of the matching region in `answer`.
    func positions(of label: String, in answer: String) -> [Int?]

    /// For each answer and each region of the label that they settled on, the position of the region that voted for it.
    func supporters(of label: String, among answers: [String], policy: QuorumPolicy) -> [[Int?]]

    /// For each region of `label`, the position of the region in `answer` that stands for it as the end of a relation.
    ///
    /// - Parameter matches: The positions of the regions that match with their labels.
    func ends(of label: String, in answer: String, matches: [Int?]) -> [Int?]

    /// Moves the words that answers wrote for their own regions to those of a label. nil if its regions have no speech.
    ///
    /// - Parameter guides: How many of the first answers made the label.
    func cutting(_ transcripts: [[String?]], of answers: [String], at label: String, guides: Int) -> [[String?]]?
}

extension RegionQuestion {
    package func supporters(of label: String, among answers: [String], policy: QuorumPolicy) -> [[Int?]] {
        answers.map { positions(of: label, in: $0) }
    }

    package func ends(of label: String, in answer: String, matches: [Int?]) -> [Int?] { matches }

    package func cutting(_ transcripts: [[String?]], of answers: [String], at label: String, guides: Int)
        -> [[String?]]?
    {
        nil
    }
}
