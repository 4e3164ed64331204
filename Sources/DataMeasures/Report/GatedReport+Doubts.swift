extension Report {
    /// Whether the reading rests on guesses that the user should check first.
    package var isDoubtful: Bool { doubtful != nil }

    /// Whether the problem `reading.choices` says no more than the questions do.
    package var repeatsItsQuestions: Bool { shownProblems.count < problems.count }
}

extension CollectionReport {
    package var isDoubtful: Bool { doubtful != nil }

    package var repeatsItsQuestions: Bool { shownProblems.count < problems.count }
}
