/// The options of the cleaning that a report offers as its repair.
package struct RepairOptions {
    /// Every split but training. A repair never moves a held-out row into training, nor changes what is evaluated.
    package let keptSplits: [String]
    /// The checks whose flagged rows are dropped.
    package let droppedChecks: [String]
    package let joinsSimilar: Bool

    /// Adds the options to a call such as `quorum_data.clean(train, test)`.
    package func completing(pythonCall call: String) -> String {
        func argument(_ name: String, _ values: [String]) -> String {
            let literals = values.map(\.debugDescription).joined(separator: ", ")
            return values.isEmpty ? "" : ", \(name)=" + (values.count == 1 ? literals : "[\(literals)]")
        }
        return call.dropLast() + argument("keep", keptSplits) + argument("drop", droppedChecks)
            + (joinsSimilar ? ", join_similar=True" : "") + ")"
    }
}

extension Report {
    package var repairOptions: RepairOptions {
        let repaired = checks.filter { check in
            check.findings.contains { $0.isOpen && effectOfRepair(on: $0, of: check) != .leaves }
        }
        return RepairOptions(
            keptSplits: heldOutSplits,
            droppedChecks: repaired.filter { $0.traits.contains(.repairedByDropping) }.map(\.id),
            joinsSimilar: repaired.contains { $0.traits.contains(.repairedByJoining) })
    }

    /// What the repair does about one finding.
    func effectOfRepair(on finding: Finding, of check: CheckResult) -> Problem.Repair {
        func involvesTraining(_ finding: Finding) -> Bool {
            finding.splits.isEmpty
                || inputs.contains { finding.splits.contains($0.split) && !heldOutSplits.contains($0.split) }
        }
        // Dropping a check's rows would also drop those of its accepted findings.
        let dropsAccepted =
            check.traits.contains(.repairedByDropping)
            && check.findings.contains { $0.isAccepted && involvesTraining($0) }
        return allowsRepair && involvesTraining(finding) && !dropsAccepted ? check.repair : .leaves
    }

    /// A repair would act on a doubtful reading, would lose the data that was not read, and could hide a defect of the
    /// labels without mending it. An observation about the labels is no reason to withhold a repair.
    private var allowsRepair: Bool {
        doubtful == nil
            && !checks.contains { check in
                guard check.countedVerdict == .fail else { return false }
                // The checks that read labels name the label's column also when the fault is in the features or the order.
                let failsOnLabel =
                    !check.traits.contains(.readsLabels)
                    && check.findings.contains {
                        $0.isOpen && $0.verdict == .fail && $0.isDefect && $0.column != nil && $0.column == labelColumn
                    }
                return check.id == ReadingCheck.files.id || check.traits.contains(.judgesLabels) || failsOnLabel
            }
    }
}
