internal import CSystemCalls

/// The processor cores that this process may use.
package enum Processors {
    /// The number of threads that can compute at once, which is at least 1.
    ///
    /// This is the smallest of the process's CPU affinity and the quotas of its control groups. A quota is rounded up,
    /// so that a container with 1.5 cores can use all of them.
    package static let count = countCores()

    private static func countCores() -> Int {
        let quotas = ControlGroup.all(for: "cpu").compactMap(\.cores)
        return max(1, quotas.reduce(Int(allowed_processor_count()), min))
    }
}

extension ControlGroup {
    /// The group's quota in cores, or nil if it has none. The kernel then writes "max" or -1.
    fileprivate var cores: Int? {
        let figures: [Int?] =
            switch version {
            case .one: [self["cpu.cfs_quota_us"].number, self["cpu.cfs_period_us"].number]
            case .two: self["cpu.max"].lines.flatMap { $0.split(separator: " ") }.map { Int($0) }
            }
        guard figures.count == 2, let quota = figures[0], let period = figures[1], quota > 0, period > 0 else {
            return nil
        }
        return (quota - 1) / period + 1
    }
}
