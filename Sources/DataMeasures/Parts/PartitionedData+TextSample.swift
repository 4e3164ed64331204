internal import DatasetReader
internal import MapReduce
internal import TableIO

extension PartitionedData {
    /// Samples and tokenises texts in one task. `data` holds the rows that the sample refers to.
    ///
    /// The parameters are those of `MeasuredData.textSample`.
    func textSample(
        _ chosen: [Int?], maxTexts: Int, maxBytes: Int = 1 << 28, distinct: Bool = false
    ) throws -> Gathered<(sample: TextSample, data: MeasuredData)> {
        guard !parts.job.isLocal else {
            return parts.gathered().map {
                ($0.textSample(chosen, maxTexts: maxTexts, maxBytes: maxBytes, distinct: distinct), $0)
            }
        }
        let (column, threads) = (roles.text!.column, settings.threads)
        let tables = chosen.map { $0 ?? splits.count }
        let populations = tables.map { table in
            Population(name: "texts.\(table)", table: table) { part in
                let texts = part.input[table: table].table[column]!
                let digests = OrderedTexts.mapNormalised(texts, threads: threads, null: (hash: 0, size: 0)) {
                    (hash: OrderedTexts.hash($0), size: $0.count)
                }
                let rows = digests.indices.filter { !texts.isNull($0) }
                return Population.Candidates(
                    rows: rows, hashes: rows.map { digests[$0].hash }, sizes: rows.map { digests[$0].size })
            }
        }
        let name =
            "texts.\(tables.map(String.init).joined(separator: "+")).\(maxTexts).\(maxBytes)"
            + (distinct ? ".distinct" : "")
        return try sample(
            name, from: populations, limit: maxTexts, maxSize: maxBytes, distinct: distinct,
            columns: Set(exampleColumns)
        ).map { drawn in
            let sampler = TextSampler { index in
                OrderedTexts(
                    drawn.data.input[table: tables[index]].table[column]!, sample: drawn.rows[index],
                    available: drawn.available[index], threads: threads)
            }
            return (sampler.sample(Array(tables.indices), maxTexts: maxTexts, maxBytes: maxBytes), drawn.data)
        }
    }
}
