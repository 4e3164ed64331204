package import QuorumCore

extension TaskFields {
    package init(of form: Form, in content: ChunkContent) {
        self.init(of: form, text: content.text, metadata: content.metadata, pair: content.pair)
    }
}

extension ChunkContent {
    package var pair: TextPair? { if case .text(let span) = self { span.pair } else { nil } }
}
