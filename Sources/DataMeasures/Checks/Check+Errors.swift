internal import DatasetReader
internal import Foundation
internal import QuorumCore

extension Check {
    /// The outcome on one machine, where an error in one check must not cost the results of the others.
    func outcomeOrError(on data: PartitionedData) -> CheckOutcome {
        do {
            #if TEST_BUILD
                if id == brokenCheck { throw DatasetError("test", id, Message(verbatim: "a test has broken it")) }
            #endif
            return try outcome(on: data)
        } catch {
            return .aborted(String(describing: error))
        }
    }
}

#if TEST_BUILD
    /// The id of a check that throws.
    private let brokenCheck = ProcessInfo.processInfo.environment["QUORUM_TEST_BROKEN_CHECK"]
#endif

extension Report {
    /// Whether no check has stopped with an error. An incomplete report fails every gate.
    public var isComplete: Bool { checks.allSatisfy { $0.error == nil } }

    /// Call this before relying on the absence of findings.
    package func requireComplete() throws {
        if let error = incompleteness { throw error }
    }

    var incompleteness: DatasetError? {
        guard let check = checks.first(where: { $0.error != nil }), let error = check.error else { return nil }
        return DatasetError(
            "check_error", check.id,
            "the check stopped with an error (\(error)), so the result is incomplete; run it again, and report the "
                + "error if it recurs")
    }
}
