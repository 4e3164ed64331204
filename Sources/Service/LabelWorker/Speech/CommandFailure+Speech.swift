import QuorumCore

extension CommandFailure {
    static let sharedSound = CommandFailure.permanent(
        "Some of the speech that is set aside for the test is also in the training data. Remove the repeated "
            + "recordings, or train anyway, which leaves that speech out of the test.")

    static let tooLittleMemory = CommandFailure.permanent(
        "The server has too little memory to train this model. Your transcripts are safe; choose a smaller Whisper, "
            + "or close other programs, and train again.")

    static func tooLittleSpace(for cost: TrainingCost) -> CommandFailure {
        let gigabytes = cost.diskBytes / 1_000_000_000 + 1
        return CommandFailure.permanent(
            "The server's disk is too full to train this model, which needs about \(gigabytes) GB. Your transcripts "
                + "are safe; free some space, and train again.")
    }
}
