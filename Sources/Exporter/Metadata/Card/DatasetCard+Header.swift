internal import QuorumCore
internal import ServiceRecords
internal import YAMLFiles

extension DatasetCard {
    /// The YAML between the card's two `---` lines.
    var header: String {
        let taught = export.view.subject.chats == nil ? project.questions.filter(\.isVoted).map(\.kind) : [.text]
        var header = YAMLNode.mapping(export.licensing.cardMembers)
        header["language"] = list(of: export.languageCodes)
        header["pretty_name"] = .quoted(export.name)
        header["task_categories"] = list(of: Set(taught.map(taskCategory)).sorted())
        header["size_categories"] = list(of: [sizeCategory])
        header["configs"] = configs
        // The Hub's viewer would guess at the files of a format that it cannot read.
        if layout.dataFilesPattern == nil { header["viewer"] = .bool(false) }
        header["dataset_info"] = datasetInfo
        return header.blockYAML
    }

    private func list(of texts: [String]) -> YAMLNode? { texts.isEmpty ? nil : .list(texts.map(YAMLNode.quoted)) }

    private var configs: YAMLNode? {
        guard let pattern = layout.dataFilesPattern else { return nil }
        let files = survey.nonEmptySplits.map { split in
            YAMLNode.mapping([("split", .scalar(split.rawValue)), ("path", .quoted(pattern(split)))])
        }
        let members: [YAMLNode.Member] = [
            ("config_name", .scalar("default")),
            // `datasets` caches a folder under its name and this configuration, without looking at the files.
            ("description", .scalar("sha256-\(export.dataHash)")),
            ("data_files", .list(files)),
        ]
        return .list([.mapping(members + layout.loaderOptions)])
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
    private var datasetInfo: YAMLNode? {
        guard let fields = layout.loadedFields else { return nil }
        let sizes = splits.map { split, statistics in
            YAMLNode.mapping([
                ("name", .scalar(split.rawValue)), ("num_bytes", .integer(statistics.payload)),
                ("num_examples", .integer(statistics.rows)),
            ])
        }
        let downloadSize = export.shards.reduce(0) { $0 + $1.bytes }
        let datasetSize = splits.reduce(0) { $0 + $1.statistics.payload }
        return .mapping([
            ("features", HuggingFaceFeatures(fields: fields).yaml), ("splits", .list(sizes)),
            ("download_size", .integer(downloadSize)), ("dataset_size", .integer(datasetSize)),
        ])
    }
}
