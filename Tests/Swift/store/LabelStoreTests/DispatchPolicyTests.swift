import QuorumCore
import ServiceRecords
import Testing

@Suite struct DispatchPolicyTests {
    @Test("The least certain come first")
    func positions() {
        let policy = DispatchPolicy(order: .margin)
        let places = [1, 0.7, 0.2, 0].map { policy.position(PredictionUncertainty(entropy: 0, margin: $0)) ?? -1 }
        #expect(places == places.sorted())
        #expect(places[3] < policy.position(source: 1, ordinal: 0))
        #expect(DispatchPolicy().position(PredictionUncertainty(entropy: 1, margin: 1)) == nil)
    }
}
