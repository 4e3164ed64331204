import DatasetReader

/// Finds the command or option that somebody meant. No suggestion is better than one that does something else.
enum NameSuggestions {
    /// What other tools call a command.
    private static let commandSynonyms: [String: [String]] = [
        "check": ["measure", "verify"], "validate": ["measure", "verify"], "lint": ["measure"], "report": ["measure"],
        "profile": ["measure"], "dedup": ["clean"], "dedupe": ["clean"], "deduplicate": ["clean"], "split": ["clean"],
        "find": ["search"], "score": ["evaluate"], "transcribe": ["predict"], "start": ["serve"], "ls": ["list"],
        "add": ["create", "invite"], "new": ["create", "invite"], "create": ["invite"],
    ]

    /// What other tools call an option.
    private static let optionSynonyms: [String: [String]] = [
        "rules": ["settings"], "suite": ["settings"], "expectations": ["settings"], "contract": ["settings"],
        "output": ["out"], "out-dir": ["out"], "output-dir": ["out"], "dest": ["out"],
        "dev": ["validation"], "val": ["validation"], "valid": ["validation"],
        "delimiter": ["separator"], "sep": ["separator"], "lang": ["language"], "query": ["for"],
        "silent": ["quiet"], "verbose": ["all"], "strict": ["fail-on"], "md": ["markdown"],
        "previous": ["compare"], "baseline": ["compare"], "save-baseline": ["write-baseline"],
        "no-divide": ["no-split"], "embeddings": ["vectors", "embed"], "tmp": ["temporary"], "tmpdir": ["temporary"],
        "overwrite": ["force"], "force": ["overwrite"], "threads": ["jobs"], "jobs": ["threads"],
        "license": ["licence"], "normalize": ["normalise"], "recognizer": ["recogniser"],
        "recognizer-endpoint": ["recogniser-endpoint"],
    ]

    /// Names whose meaning depends on the command. They take precedence.
    private static let optionSynonymsByCommand: [String: [String: [String]]] = [
        "measure": [
            "out": ["html", "json"], "output": ["html", "json"], "report": ["html", "json", "markdown"],
            "format": ["html", "json", "markdown"], "workers": ["threads"], "labels": ["label"], "exclude": ["ignore"],
        ],
        "clean": ["format": ["clean-format"], "write-clean": ["out"], "clean-plan": ["plan"]],
        "consensus": ["annotator": ["worker"], "reference": ["gold"]],
        "import": ["worker": ["annotator"]],
        "chunk": ["text": ["column"]],
    ]

    /// Options that ask a command for the work of another command, with the words that run that command.
    private static let otherCommandsByCommand: [String: [String: String]] = [
        "measure": [
            "clean": "clean", "write-clean": "clean --out", "clean-plan": "clean --plan",
            "clean-format": "clean --clean-format", "keep": "clean --keep", "drop": "clean --drop",
            "no-split": "clean --no-split", "ratios": "clean --ratios", "seed": "clean --seed",
            "join-similar": "clean --join-similar", "max-loss": "clean --max-loss",
        ]
    ]

    static func commands(for typed: String, among names: [String]) -> [String] {
        if let synonyms = commandSynonyms[typed] { return synonyms.filter { names.contains($0) } }
        return misspelled(typed, among: names).map { [$0] } ?? []
    }

    /// Returns what to type instead of an unknown option, such as `--label` or `quorum clean --keep`.
    ///
    /// The names in the parameters are without their dashes.
    ///
    /// - Parameters:
    ///   - path: The names of the command and its subcommand.
    ///   - ofOtherCommands: One of these is no typing error, however much it resembles an option of this command.
    static func options(
        for typed: String, of path: [String], among names: [String], ofOtherCommands: @autoclosure () -> Set<String>
    ) -> [String] {
        let command = path.first ?? ""
        if names.contains(typed) { return ["--" + typed] }
        if let words = otherCommandsByCommand[command]?[typed] { return ["quorum " + words] }
        let synonyms = optionSynonyms.merging(optionSynonymsByCommand[command] ?? [:]) { _, own in own }
            .mapValues { $0.filter { names.contains($0) } }
        if let meant = synonyms[typed] { return meant.map { "--" + $0 } }
        let usableSynonyms = synonyms.filter { !$0.value.isEmpty }.keys.sorted()
        guard let found = misspelled(typed, among: names) ?? misspelled(typed, among: usableSynonyms),
            !ofOtherCommands().contains(typed)
        else { return [] }
        let meant = names.contains(found) ? [found] : synonyms[found, default: []]
        return meant.map { "--" + $0 }
    }

    /// The name that `typed` misspells or abbreviates.
    ///
    /// Words are compared one by one, so that `max-support` does not lead to `min-support`, nor `no-progress` to
    /// `progress`.
    private static func misspelled(_ typed: String, among names: [String]) -> String? {
        let typedWords = words(of: typed)
        if let same = names.first(where: { words(of: $0).joined() == typedWords.joined() }) { return same }
        let similar = names.filter { name in
            let own = words(of: name)
            return own.count == typedWords.count
                && zip(typedWords, own).allSatisfy { Suggestion.nearest(to: $0, among: [$1]) != nil }
        }
        if let nearest = Suggestion.nearest(to: typed, among: similar) { return nearest }
        let longer = names.filter { $0.hasPrefix(typed) }
        return typed.count >= 3 && longer.count == 1 ? longer[0] : nil
    }

    private static func words(of name: String) -> [String] {
        name.lowercased().split { $0 == "-" || $0 == "_" }.map { String($0) }
    }
}
