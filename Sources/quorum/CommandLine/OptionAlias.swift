/// A second name that means exactly the same as an option. The help and the manual show only the documented one.
///
/// ArgumentParser would list every name of an option, so aliases are replaced before it sees them.
struct OptionAlias {
    private static let known = [
        OptionAlias("baseline", for: "compare"),
        OptionAlias("annotator", for: "worker", in: "consensus"),
        OptionAlias("worker", for: "annotator", in: "import"),
        OptionAlias("text", for: "column", in: "chunk"),
        OptionAlias("write-clean", for: "out", in: "clean"),
        OptionAlias("reference", for: "gold", in: "consensus"),
        OptionAlias("threads", for: "jobs"),
        OptionAlias("jobs", for: "threads"),
        OptionAlias("license", for: "licence"),
        OptionAlias("normalize", for: "normalise"),
        OptionAlias("recognizer", for: "recogniser"),
        OptionAlias("recognizer-endpoint", for: "recogniser-endpoint"),
    ]

    private let name: String
    private let documented: String
    /// Nil for every command that has the documented option.
    private let command: String?

    private init(_ name: String, for documented: String, in command: String? = nil) {
        self.name = name
        self.documented = documented
        self.command = command
    }

    /// The documented name for each alias of a command. A name that the command declares is never an alias.
    static func all(of path: [String], among options: Set<String>) -> [String: String] {
        var aliases: [String: String] = [:]
        for alias in known where options.contains(alias.documented) && !options.contains(alias.name) {
            if alias.command == nil || alias.command == path.first { aliases[alias.name] = alias.documented }
        }
        return aliases
    }
}
