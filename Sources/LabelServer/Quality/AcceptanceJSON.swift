import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// A batch of model predictions that were accepted as labels.
struct AcceptanceJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Acceptance"

    let id: AcceptanceID
    /// The model whose predictions become labels.
    let model: String
    /// The minimum confidence score.
    let threshold: Double
    /// The fraction of tasks held out for annotators to spot-check.
    let checkedShare: Double
    /// The offer whose error budget it keeps, or null if it was made at an explicit threshold, without a promise.
    @Nullable var offer: OfferID?
    let createdAt: DateTime
    @Nullable var undoneAt: DateTime?
    /// The number of tasks that the batch labeled.
    let accepted: Int
    /// The number of tasks that it held out.
    let checked: Int
    /// How often the model matched the human label on the spot-checked tasks.
    let labels: QualityJSON.Share

    init(_ acceptance: Acceptance) {
        id = acceptance.id
        model = acceptance.model
        threshold = acceptance.threshold
        checkedShare = acceptance.checkedShare
        offer = acceptance.offer.map { OfferID($0) }
        createdAt = acceptance.createdAt.dateTime
        undoneAt = acceptance.undoneAt?.dateTime
        accepted = acceptance.accepted
        checked = acceptance.checked
        labels = QualityJSON.Share(MatchCounts(compared: acceptance.compared, matched: acceptance.matched))
    }
}
