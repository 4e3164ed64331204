import Foundation
import QuorumCore

/// The number of threads of libraries that count the host's cores, such as PyTorch and Arrow.
package enum LibraryThreads {
    static let variable = "OMP_NUM_THREADS"
    /// The value that the process started with.
    static let userChoice = ProcessInfo.processInfo.environment[variable]

    /// Keeps the libraries of this process and of its Python children within `Processors.count`. Call it first of all.
    ///
    /// The user's own setting stays. Where the process may use every core, so does each library's default, because
    /// PyTorch is faster without hyperthreads.
    package static func limit() {
        guard userChoice == nil, Processors.count < sysconf(Int32(_SC_NPROCESSORS_ONLN)) else { return }
        setenv(variable, "\(Processors.count)", 1)
    }
}
