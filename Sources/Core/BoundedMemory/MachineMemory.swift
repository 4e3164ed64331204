/// The memory that the machine and the process's control groups leave it, in bytes.
package struct MachineMemory: Sendable {
    /// What is free, or only holds cached files.
    package private(set) var available: Int
    /// What the process could have at most if all others ended, swap included. Beyond it, the kernel kills.
    package private(set) var ceiling: Int

    /// The files of a version of control groups (cgroups), which containers use.
    private struct Hierarchy {
        let controller: Substring
        let root: String
        let limits: [String]
        let usage: String
        let cacheFields: [String]
    }

    private static let hierarchies = [
        Hierarchy(
            controller: "", root: "/sys/fs/cgroup", limits: ["memory.max", "memory.high"], usage: "memory.current",
            cacheFields: ["active_file", "inactive_file"]),
        Hierarchy(
            controller: "memory", root: "/sys/fs/cgroup/memory", limits: ["memory.limit_in_bytes"],
            usage: "memory.usage_in_bytes", cacheFields: ["total_active_file", "total_inactive_file"]),
    ]

    /// Returns nil if `/proc` is not mounted.
    package init?() {
        let machine = KernelFile("/proc/meminfo")
        guard let free = machine["MemAvailable:"], let total = machine["MemTotal:"] else { return nil }
        available = free * 1024
        ceiling = total * 1024
        var swap = (machine["SwapTotal:"] ?? 0) * 1024
        var memoryAndSwap = Int.max
        for line in KernelFile("/proc/self/cgroup").lines {
            let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard fields.count == 3 else { continue }
            let controllers = fields[1].split(separator: ",", omittingEmptySubsequences: false)
            guard let hierarchy = Self.hierarchies.first(where: { controllers.contains($0.controller) }) else {
                continue
            }
            // Every ancestor's limit applies. In a container, only the root may be visible.
            let path = fields[2].split(separator: "/")
            for depth in 0...path.count {
                let group = hierarchy.root + "/" + path[..<depth].joined(separator: "/")
                limit(to: group, of: hierarchy)
                // Version 2 limits swap by itself, and version 1 together with memory.
                swap = min(swap, KernelFile("\(group)/memory.swap.max").number ?? .max)
                memoryAndSwap = min(memoryAndSwap, KernelFile("\(group)/memory.memsw.limit_in_bytes").number ?? .max)
            }
        }
        ceiling = min(ceiling + swap, memoryAndSwap)
    }

    private mutating func limit(to group: String, of hierarchy: Hierarchy) {
        // A group without a limit has the word "max", or a huge number.
        guard let limit = hierarchy.limits.compactMap({ KernelFile("\(group)/\($0)").number }).min(), limit < 1 << 60
        else { return }
        let statistics = KernelFile("\(group)/memory.stat")
        let cache = hierarchy.cacheFields.reduce(0) { $0 + (statistics[$1] ?? 0) }
        let used = max(0, (KernelFile("\(group)/\(hierarchy.usage)").number ?? 0) - cache)
        available = min(available, max(0, limit - used))
        ceiling = min(ceiling, limit)
    }
}
