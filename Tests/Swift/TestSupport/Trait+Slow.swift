import Foundation
package import Testing

/// Whether `make test` runs the tests, which leaves out the slow ones.
package let isQuickRun = ProcessInfo.processInfo.environment["QUORUM_TEST_QUICK"] != nil

extension Trait where Self == ConditionTrait {
    /// Leaves the test to `make test-full`, `make check` and CI's spare time.
    package static var slow: Self { .disabled(if: isQuickRun, "The test is slow.") }
}
