import DurableFiles
import Foundation
import MediaStorage
import QuorumCore
import Subprocess

extension JobFailure {
    static let sharedSound = JobFailure(
        "Some of the speech that is set aside for the test is also in the training data. Remove the repeated "
            + "recordings, or train anyway, which leaves that speech out of the test.")

    static let tooLittleMemory = JobFailure(
        "The server has too little memory to train this model. Your transcripts are safe; choose a smaller Whisper, "
            + "or close other programs, and train again.")

    static func tooLittleSpace(for cost: TrainingCost) -> JobFailure {
        let gigabytes = cost.diskBytes / 1_000_000_000 + 1
        return JobFailure(
            "The server's disk is too full to train this model, which needs about \(gigabytes) GB. Your transcripts "
                + "are safe; free some space, and train again.")
    }
}

extension Error {
    var isLackOfSpace: Bool {
        (self as? FileError)?.code == .full || (self as? MediaError)?.code == .full
            || (self as? CocoaError)?.code == .fileWriteOutOfSpace
    }
}

extension ChildProcessRunner.Result {
    /// Ctrl-C and service managers signal every process, so a child can end before its worker has begun to stop.
    ///
    /// - Throws: `CancellationError` in that case, so that the job is resumed instead of failed.
    func checkShutdown() async throws {
        guard [SIGINT, SIGTERM].contains(where: { status == .signaled($0) || status == .exited(128 + $0) }) else {
            return
        }
        try await Task.sleep(for: .seconds(15))
        throw CancellationError()
    }
}
