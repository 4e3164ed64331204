import QuorumCore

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
