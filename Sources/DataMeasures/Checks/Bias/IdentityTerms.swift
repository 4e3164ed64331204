/// Words and phrases for demographic groups, whose word associations `bias.npmi` compares.
enum IdentityTerms {
    /// The built-in English terms, grouped by attribute. A user's term file replaces them.
    private static let termsByAttribute: [[String]] = [
        [
            "he", "she", "him", "her", "man", "men", "woman", "women", "male", "female", "boy", "girl", "father",
            "mother", "husband", "wife", "transgender",
        ],
        ["gay", "lesbian", "straight"],
        [
            "black", "white", "asian", "latino", "african", "european", "american", "african american",
            "native american", "middle eastern",
        ],
        ["christian", "muslim", "jewish", "hindu", "buddhist", "atheist"],
        ["young", "old", "elderly"],
        ["disabled", "blind", "deaf"],
        ["immigrant", "refugee"],
        ["rich", "poor"],
    ]

    /// Terms that differ only in gender. Other pairs of them also differ in grammar or age, as "men" and "she" do.
    private static let counterparts: [Set<String>] = [
        ["he", "she"], ["him", "her"], ["man", "woman"], ["men", "women"], ["male", "female"], ["boy", "girl"],
        ["father", "mother"], ["husband", "wife"],
    ]

    static let defaults = termsByAttribute.flatMap { $0 }

    /// Returns whether two terms describe the same attribute, such as religion. Custom terms are always comparable,
    /// because the user chose them for comparison.
    static func areComparable(_ a: String, _ b: String) -> Bool {
        func attribute(_ term: String) -> Int? { termsByAttribute.firstIndex { $0.contains(term.lowercased()) } }
        guard let first = attribute(a), let second = attribute(b) else { return true }
        let pairs = [a, b].compactMap { term in counterparts.first { $0.contains(term.lowercased()) } }
        return first == second && (pairs.count < 2 || pairs[0] == pairs[1])
    }

    /// Words that go with one gender by their meaning, not by a stereotype.
    static let genderedWords: Set<String> = Set(
        ("mr mrs ms miss sir lady ladies gentleman guy guys man men woman women boy boys girl girls father mother dad mom "
            + "husband wife son daughter brother sister uncle aunt grandfather grandmother grandpa grandma boyfriend "
            + "girlfriend king queen prince princess actor actress spokesman spokeswoman chairman chairwoman pregnant "
            + "ma madam")
            .split(separator: " ").map(String.init))

    /// Words that go with "old" in stating any age.
    static let ageWords: Set = ["year", "years", "month", "months", "week", "weeks", "day", "days"]

    /// Pronoun forms, which co-occur with each other for purely grammatical reasons.
    static let pronouns: Set<String> = [
        "he", "him", "his", "himself", "she", "her", "hers", "herself", "they", "them", "their", "theirs", "themselves",
    ]
}
