/// A control group (cgroup) that contains this process. Containers set their limits in these.
package struct ControlGroup {
    package enum Version { case one, two }

    package let version: Version
    private let folder: String

    /// Returns the process's own groups and all of their ancestors, because every ancestor's limit applies.
    ///
    /// In a container, only the root may be visible. The files of the other groups are then empty.
    ///
    /// - Parameter controller: `cpu` or `memory`. Version 1 has a hierarchy for each, and version 2 has one for all.
    package static func all(for controller: String) -> [ControlGroup] {
        KernelFile("/proc/self/cgroup").lines.flatMap { line -> [ControlGroup] in
            let fields = line.split(separator: ":", maxSplits: 2, omittingEmptySubsequences: false)
            guard fields.count == 3, fields[1].isEmpty || fields[1].split(separator: ",").contains(controller[...])
            else { return [] }
            let version: Version = fields[1].isEmpty ? .two : .one
            let root = version == .two ? "/sys/fs/cgroup/" : "/sys/fs/cgroup/\(controller)/"
            let path = fields[2].split(separator: "/")
            return (0...path.count).map {
                ControlGroup(version: version, folder: root + path[..<$0].joined(separator: "/"))
            }
        }
    }

    /// Reads one of the group's files.
    package subscript(name: String) -> KernelFile { KernelFile("\(folder)/\(name)") }
}
