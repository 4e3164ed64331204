package import TableIO
package import TextSimilarity

extension PackedTexts {
    package init(_ column: Column) {
        let text = column.asText()
        self.init(bytes: text.bytes, offsets: text.offsets, validity: column.validity)
    }
}

extension NGramCorpus {
    package init(_ column: Column, threads: Int) { self.init(PackedTexts(column), threads: threads) }
}
