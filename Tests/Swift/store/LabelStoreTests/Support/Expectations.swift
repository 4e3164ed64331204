import LabelStore
import QuorumCore
import Testing

/// Expects `body` to throw a `StoreError` with the given code and message fragment.
func expectRefusal(
    _ code: StoreError.Code, mentioning words: String = "", sourceLocation: SourceLocation = #_sourceLocation,
    _ body: () async throws -> Void
) async {
    do {
        try await body()
        Issue.record("It was not refused.", sourceLocation: sourceLocation)
    } catch let error as StoreError {
        #expect(error.code == code, "\(error.message)", sourceLocation: sourceLocation)
        #expect(words.isEmpty || error.message.text.contains(words), "\(error.message)", sourceLocation: sourceLocation)
    } catch {
        Issue.record("It failed otherwise: \(error)", sourceLocation: sourceLocation)
    }
}
