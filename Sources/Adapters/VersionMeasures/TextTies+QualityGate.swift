import DataMeasures
import LabelServices
package import LabelStore
import QuorumCore

extension TextTies {
    /// Asks the checks of the quality gate which texts they would find in different splits.
    package static let ofQualityGate: Search = { preview in
        guard let tied = TiedRows(preview.dataset) else { return nil }
        return TextTies(nearDuplicates: tied.nearDuplicates, required: tied.failing, preferred: tied.warning) { rows in
            tied.leaks(between: Split.allCases.compactMap { split in rows[split].map { (split.rawValue, $0) } })
        }
    }
}
