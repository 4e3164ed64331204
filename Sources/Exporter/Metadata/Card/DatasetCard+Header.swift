internal import QuorumCore

extension DatasetCard {
    /// The YAML between the card's two `---` lines.
    var header: String {
        var lines = export.licensing.yaml + YAML.list("language", export.languageCodes)
        lines.append("pretty_name: \(YAML.quoted(export.name))")
        let taught = export.view.subject.chats == nil ? project.questions.filter(\.isVoted).map(\.kind) : [.text]
        lines +=
            YAML.list("task_categories", Set(taught.map(taskCategory)).sorted())
            + YAML.list("size_categories", [sizeCategory])
        lines += configs + datasetInfo
        return lines.joined(separator: "\n") + "\n"
    }

    private var configs: [String] {
        // The Hub's viewer would guess at the files of a format that it cannot read.
        guard let pattern = layout.dataFilesPattern else { return ["viewer: false"] }
        let files = survey.nonEmptySplits.flatMap {
            ["- split: \($0.rawValue)", "  path: \(YAML.quoted(pattern($0)))"]
        }
        // `datasets` caches a folder under its name and this configuration, without looking at the files.
        let description = "description: sha256-\(export.dataHash)"
        return ["configs:", "- config_name: default"]
            + YAML.indented([description, "data_files:"] + files + layout.loaderOptions)
    }

    private func taskCategory(of kind: TaskKind) -> String {
        let hasPictures = export.view.form.fields.contains { $0.type == .image }
        return switch kind {
        case .transcription: "automatic-speech-recognition"
        case .text: hasPictures ? "image-to-text" : "text-generation"
        case .pairwise, .ranking: "text-ranking"
        case .span: "token-classification"
        case .relations where !survey.hasAudio: "token-classification"
        default: survey.hasAudio ? "audio-classification" : hasPictures ? "image-classification" : "text-classification"
        }
    }

    private var sizeCategory: String {
        switch survey.rows {
        case ..<1_000: "n<1K"
        case ..<10_000: "1K<n<10K"
        case ..<100_000: "10K<n<100K"
        case ..<1_000_000: "100K<n<1M"
        case ..<10_000_000: "1M<n<10M"
        case ..<100_000_000: "10M<n<100M"
        default: "100M<n<1B"
        }
    }

    /// The column types and split sizes.
    private var datasetInfo: [String] {
        guard let fields = layout.loadedFields else { return [] }
        var lines = ["dataset_info:", "  features:"] + YAML.indented(HuggingFaceFeatures(fields: fields).yaml)
        lines.append("  splits:")
        for (split, statistics) in splits {
            lines += [
                "  - name: " + split.rawValue, "    num_bytes: \(statistics.payload)",
                "    num_examples: \(statistics.rows)",
            ]
        }
        lines.append("  download_size: \(export.shards.reduce(0) { $0 + $1.bytes })")
        lines.append("  dataset_size: \(splits.reduce(0) { $0 + $1.statistics.payload })")
        return lines
    }
}
