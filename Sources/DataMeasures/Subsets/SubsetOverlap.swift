/// What was found between the subsets of a collection. It is only a note, unless the subsets train one model.
struct SubsetOverlap {
    private let overlaps: [SharedInputs.Overlap]
    /// Whole sentences.
    let sentences: [String]

    /// - Parameter wasUnited: Whether the leakage checks have run on all subsets together.
    init(_ inputs: SharedInputs, isTogether: Bool, wasUnited: Bool) {
        overlaps = inputs.overlaps
        guard !wasUnited else {
            sentences = [
                "The subsets train one model, so the held-out rows of each were checked against all training rows."
            ]
            return
        }
        var sentences: [String] = []
        let rows = overlaps.reduce(0) { $0 + $1.rows }
        let (subject, place) =
            inputs.hasTraining
            ? ("held-out row", "a training row of another subset") : ("row", "a row of another subset")
        if rows > 0 {
            let shown = overlaps.prefix(3).map { "\($0.subset) \(Wording.count($0.rows)) (as \($0.other))" }
            let more = overlaps.count > 3 ? " and \(Wording.count(overlaps.count - 3, "more subset"))" : ""
            sentences.append(
                "\(Wording.count(rows, subject)) \(rows == 1 ? "has" : "have") the same input as \(place): "
                    + shown.joined(separator: ", ") + more + ".")
            if inputs.hasTraining, !isTogether {
                sentences.append(
                    "If one model trains on all subsets, that is a leak; set together: true in a settings file.")
            }
        } else if inputs.hasPairs {
            sentences.append("No \(subject) has the same input as \(place).")
        }
        if !inputs.uncompared.isEmpty {
            sentences.append("Not compared with other subsets: \(Wording.list(inputs.uncompared, limit: 3)).")
        } else if sentences.isEmpty, inputs.hasVariants {
            sentences.append("Versions of the same examples are not compared with each other.")
        }
        if isTogether {
            sentences.append(
                inputs.hasVariants && !inputs.hasPairs
                    ? "So together: true has no effect; if they are different examples, write {subset} instead of {variant}."
                    : "Despite together: true, the leakage checks have not run on all subsets together.")
        }
        self.sentences = sentences
    }

    var value: ReportValue {
        let table: FindingTable<SharedInputs.Overlap> = [
            .text("subset") { $0.subset }, .text("other") { $0.other }, .count("rows") { $0.rows },
        ]
        return ["summary": .text(sentences.joined(separator: " ")), "equal_inputs": table.values(overlaps)]
    }
}
