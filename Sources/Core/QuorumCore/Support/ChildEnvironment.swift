/// The names of environment variables that are passed to child processes.
package enum ChildEnvironment {
    /// The parent's process id. The child exits when that process is gone.
    package static let parent = "QUORUM_PARENT"
    /// The upload's file name.
    package static let filename = "QUORUM_FILENAME"
}
