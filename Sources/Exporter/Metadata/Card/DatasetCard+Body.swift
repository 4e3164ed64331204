internal import QuorumCore
internal import ServiceRecords

extension DatasetCard {
    /// The Markdown below the YAML header.
    var body: String {
        let sections: [(title: String, paragraphs: [String])] = [
            ("Usage", usage), ("Contents", contents), ("Excluded examples", exclusions), ("Labeling", labeling),
            ("Quality", gate + measurements), ("Sources", sources), ("Limitations", [Markdown.bullets(limitations)]),
        ]
        var paragraphs = introduction
        for section in sections where !section.paragraphs.isEmpty {
            paragraphs += ["## \(section.title)"] + section.paragraphs
        }
        return paragraphs.joined(separator: "\n\n") + "\n"
    }

    private var introduction: [String] {
        var facts = [
            "Version: `\(export.version.name)`, frozen on \(export.date)", "Digest: `\(export.version.digest)`",
        ]
        if let creator = export.options.metadata.creator { facts.append("Creator: \(Markdown.escaped(creator))") }
        if let url = export.options.metadata.url { facts.append("Homepage: <\(url)>") }
        if let features = export.options.features {
            facts.append("Precomputed features: `\(features.kind.rawValue)`, as \(features.dtype.rawValue)")
        }
        let areas = Set(export.gate.checks.filter { $0.verdict != .skipped }.map { String($0.id.prefix { $0 != "." }) })
        let scope = areas.isEmpty ? "" : " (it ran only \(listed(areas.sorted().map { Markdown.code($0) })) checks)"
        facts.append("Quality gate: \(export.gate.summary)\(scope)")
        return [
            "# \(Markdown.escaped(project.name)), version \(export.version.name)",
            "This dataset has \(counted(survey.rows, "labeled example")).", Markdown.bullets(facts),
        ]
    }

    private var usage: [String] { ["```\(layout.usageLanguage)\n\(layout.usage)\n```"] + layout.notes }

    private var contents: [String] {
        var paragraphs = [splitTable, "The data is split by group, so no group appears in more than one split."]
        if !layout.files.isEmpty {
            paragraphs.append(
                Markdown.table(["file", "description"], layout.files.map { [Markdown.code($0.name), $0.meaning] }))
        }
        if !layout.columns.isEmpty {
            let rows = layout.columns.map { [Markdown.code($0.name), $0.type.description, $0.meaning] }
            paragraphs.append(Markdown.table(["column", "type", "description"], rows))
        }
        return paragraphs + [
            "To check the files against their SHA-256 checksums, run `quorum export verify` on this folder."
        ]
    }

    private var splitTable: String {
        let headings = ["split", "examples", "groups", "shards"] + (survey.hasAudio ? ["minutes"] : [])
        let rows = splits.map { split, statistics -> [String] in
            let shards = export.shards.count { $0.split == split }
            let cells = [split.rawValue, "\(statistics.rows)", "\(statistics.groups.count)", "\(shards)"]
            return survey.hasAudio ? cells + [rounded(statistics.seconds / 60, places: 1)] : cells
        }
        return Markdown.table(headings, rows, numeric: 1..<headings.count)
    }

    private var exclusions: [String] {
        func subject(_ count: Int) -> String { count == 1 ? "1 example was" : "\(count) examples were" }
        var items: [String] = []
        if export.version.erasedCount > 0 {
            items.append(
                "\(subject(export.version.erasedCount)) erased since the version was frozen, "
                    + "on request or under a retention policy.")
        }
        if export.view.subject.pairsTasks {
            if survey.filtered > 0 {
                items.append(
                    "\(subject(survey.filtered)) removed by a filter, or for lack of an answer to its questions.")
            }
        } else if !export.options.filter.isEmpty {
            let conditions = Markdown.escaped(export.options.filter.description)
            items.append("\(subject(survey.filtered)) removed by a filter that requires \(conditions).")
        }
        if let tags = Manifest.RemovedTags(survey.removedTags) {
            items.append("Tags were removed from the transcripts: \(Markdown.escaped(tags.description)).")
        }
        for (reason, count) in survey.skipped.sorted(by: { $0.key < $1.key }) {
            items.append("\(subject(count)) skipped as unsuitable for this format (\(reason)).")
        }
        return items.isEmpty ? [] : [Markdown.bullets(items)]
    }

    private var sources: [String] {
        let licensing = export.licensing
        var facts: [String] = []
        for (name, values) in [("Language", survey.languages.sorted()), ("Licence", licensing.licences.map(\.text))]
        where !values.isEmpty {
            facts.append(
                "\(name)\(values.count == 1 ? "" : "s"): \(values.map(Markdown.escaped).joined(separator: "; "))")
        }
        for (name, count) in [
            ("licence", licensing.unlicensedSources), ("consent", survey.sourcesWithoutConsent.count),
        ] where count > 0 {
            facts.append("No \(name) is recorded for \(counted(count, "source")).")
        }
        return [
            "The examples come from \(counted(survey.sources.count, "source file")). `lineage.jsonl` traces each "
                + "example to its answers, its position in the source and the source's SHA-256.",
            Markdown.bullets(facts),
        ]
    }

    private var limitations: [String] {
        var items = [
            "Tasks with unresolved disagreement are not included, so the dataset may be easier than its sources."
        ]
        let missing = Split.allCases.filter { survey.splits[$0] == nil }.map(\.rawValue)
        if !missing.isEmpty { items.append("There is no \(missing.joined(separator: " or ")) split.") }
        let narrow = splits.filter { $0.statistics.groups.count == 1 }.map(\.split.rawValue)
        if !narrow.isEmpty {
            items.append(
                "The \(listed(narrow)) \(narrow.count == 1 ? "split has" : "splits each have") only one group.")
        }
        if survey.sampleRates.count > 1 {
            items.append(
                "The sources have different sample rates: \(listed(survey.sampleRates.sorted().map { "\($0) Hz" })).")
        }
        if let warning = FeatureOptions.truncationWarning(count: survey.truncated) { items.append(warning) }
        return items + survey.warnings
    }
}
