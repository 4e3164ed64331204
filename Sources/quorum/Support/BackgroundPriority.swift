import Foundation

/// The priority of a long job that shares its machine with a server. `quorum_data/whisper/_job.py` takes the same.
enum BackgroundPriority {
    private static let increment: Int32 = 5

    /// Lets the server have the processor first, and makes the kernel end this process first if memory runs out.
    ///
    /// Call this before any thread starts: on Linux, each thread has its own priority, which its children inherit. A
    /// system that refuses either setting runs the job all the same.
    static func adopt() {
        _ = nice(increment)
        try? "1000".write(toFile: "/proc/self/oom_score_adj", atomically: false, encoding: .utf8)
    }
}
