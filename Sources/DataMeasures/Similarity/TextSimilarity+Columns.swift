internal import DatasetReader
internal import TableIO
internal import TextSimilarity

extension PackedTexts {
    init(_ column: Column) {
        let text = column.asText()
        self.init(bytes: text.bytes, offsets: text.offsets, validity: column.validity)
    }
}

extension NGramCorpus {
    init(_ column: Column, threads: Int) { self.init(PackedTexts(column), threads: threads) }
}
