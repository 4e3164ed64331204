internal import CoreAlgorithms
package import TableIO
package import TextSimilarity

extension PackedTexts {
    package init(_ column: Column) {
        let text = column.asText()
        if let texts = text.composedTexts {
            self.init(composing: texts, offsets: Array(text.bounds), validity: column.validity)
        } else {
            self.init(bytes: text.bytes, offsets: Array(text.bounds), validity: column.validity)
        }
    }
}

extension NGramCorpus {
    package init(_ column: Column, threads: Int) { self.init(PackedTexts(column), threads: threads) }
}
