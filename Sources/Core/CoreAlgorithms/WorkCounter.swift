internal import Glibc
internal import Synchronization

/// Work that tests count to notice when it is repeated. Unlike time, the counts do not depend on the machine.
///
/// Only the test build counts, and only if `QUORUM_WORK_COUNTS` names a file. That gets the totals as JSON on exit.
@usableFromInline
package enum WorkCounter: String, CaseIterable, Sendable {
    case parsedNumbers, typedCells, encodedCells, sortedNumbers, segmentedTexts, hashedFiles, importedRows, statements

    private static let totals = Mutex<[WorkCounter: Int]>([:])

    private static let path: String? = getenv("QUORUM_WORK_COUNTS").map { path in
        atexit { WorkCounter.writeTotals() }
        return String(cString: path)
    }

    @inlinable @inline(__always)
    package func add(_ count: Int = 1) {
        #if TEST_BUILD
            record(count)
        #endif
    }

    @usableFromInline
    func record(_ count: Int) {
        if Self.path != nil { Self.totals.withLock { $0[self, default: 0] += count } }
    }

    private static func writeTotals() {
        guard let path, let file = fopen(path, "w") else { return }
        let members = totals.withLock { totals in allCases.map { "\"\($0)\": \(totals[$0] ?? 0)" } }
        fputs("{\(members.joined(separator: ", "))}\n", file)
        fclose(file)
    }
}
