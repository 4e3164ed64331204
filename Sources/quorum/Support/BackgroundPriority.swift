import Foundation

/// The priority of a long job that shares its machine with a server. `quorum_data/whisper/_job.py` takes the same.
enum BackgroundPriority {
    private static let increment: Int32 = 5

    /// Lets the server have the processor first, and makes the kernel end this process first if memory runs out.
    ///
    /// Child processes inherit both settings. A system that refuses either one runs the job all the same.
    static func adopt() {
        let kind = __priority_which_t(PRIO_PROCESS.rawValue)
        let niceness = getpriority(kind, 0) + increment
        // On Linux, each thread has its own priority.
        let threads = (try? FileManager.default.contentsOfDirectory(atPath: "/proc/self/task")) ?? []
        for thread in threads.compactMap({ id_t($0) }) { setpriority(kind, thread, niceness) }
        try? "1000".write(toFile: "/proc/self/oom_score_adj", atomically: false, encoding: .utf8)
    }
}
