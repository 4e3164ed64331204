import QuorumCore

/// The memory that the machine and the process's control groups leave it, in bytes.
package struct MachineMemory: Sendable {
    /// What is free, or only holds cached files.
    package private(set) var available: Int
    /// What the process could have at most if all others ended, swap included. Beyond it, the kernel kills.
    package private(set) var ceiling: Int

    /// What a version of control groups calls its files and their fields.
    private struct Names {
        let limits: [String]
        let usage: String
        let cacheFields: [String]

        static let version1 = Names(
            limits: ["memory.limit_in_bytes"], usage: "memory.usage_in_bytes",
            cacheFields: ["total_active_file", "total_inactive_file"])
        static let version2 = Names(
            limits: ["memory.max", "memory.high"], usage: "memory.current",
            cacheFields: ["active_file", "inactive_file"])
    }

    /// Returns nil if `/proc` is not mounted.
    package init?() {
        let machine = KernelFile("/proc/meminfo")
        guard let free = machine["MemAvailable:"], let total = machine["MemTotal:"] else { return nil }
        available = free * 1024
        ceiling = total * 1024
        var swap = (machine["SwapTotal:"] ?? 0) * 1024
        var memoryAndSwap = Int.max
        for group in ControlGroup.all(for: "memory") {
            limit(to: group)
            // Version 2 limits swap by itself, and version 1 together with memory.
            swap = min(swap, group["memory.swap.max"].number ?? .max)
            memoryAndSwap = min(memoryAndSwap, group["memory.memsw.limit_in_bytes"].number ?? .max)
        }
        ceiling = min(ceiling + swap, memoryAndSwap)
    }

    private mutating func limit(to group: ControlGroup) {
        let names = group.version == .one ? Names.version1 : Names.version2
        // A group without a limit has the word "max", or a huge number.
        guard let limit = names.limits.compactMap({ group[$0].number }).min(), limit < 1 << 60 else { return }
        let statistics = group["memory.stat"]
        let cache = names.cacheFields.reduce(0) { $0 + (statistics[$1] ?? 0) }
        let used = max(0, (group[names.usage].number ?? 0) - cache)
        available = min(available, max(0, limit - used))
        ceiling = min(ceiling, limit)
    }
}
