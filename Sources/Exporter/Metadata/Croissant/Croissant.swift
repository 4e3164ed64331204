internal import QuorumCore
internal import ServiceRecords

/// An export's `croissant.json`: MLCommons Croissant 1.0 metadata (JSON-LD with the schema.org vocabulary) that lists
/// the files with their SHA-256, the columns of each split, and the measurements.
struct Croissant {
    static let fileName = "croissant.json"

    let export: ExportDescription

    var json: [UInt8] {
        var json = JSONBuilder()
        json.object { json in
            json.member("@context", json: Self.context)
            json.member("@type", "sc:Dataset")
            json.member("conformsTo", "http://mlcommons.org/croissant/1.0")
            appendIdentity(to: &json)
            json.array("variableMeasured") { json in
                for value in export.measures.values { json.object { $0.members(of: value) } }
            }
            json.array("distribution") { json in
                appendFiles(to: &json)
                appendFileSets(to: &json)
            }
            json.array("recordSet") { appendRecordSets(to: &$0) }
        }
        json.newline()
        return json.bytes
    }

    /// Croissant requires a URL and a creator. Unless they were given, the dataset card and the project stand in.
    private func appendIdentity(to json: inout JSONBuilder) {
        let (version, metadata) = (export.version, export.options.metadata)
        let creator = metadata.creator ?? "\(export.project.name) labeling project"
        json.member("name", export.name)
        json.member(
            "description",
            "Version \(version.name) of the labeling project \(export.project.name). README.md describes how the "
                + "examples were labeled, and lineage.jsonl traces each one to its source.")
        json.member("url", metadata.url ?? DatasetCard.fileName)
        json.object("creator") { json in
            json.member("@type", "sc:Organization")
            json.member("name", creator)
        }
        json.member("citeAs", "\(creator) (\(export.date.prefix(4))). \(export.name). Digest \(version.digest).")
        json.member("license", strings: export.licensing.urls)
        json.member("inLanguage", strings: export.languageCodes)
        if let number = Int(version.name.drop { $0 == "v" }) { json.member("version", "\(number).0.0") }
        json.member("identifier", version.digest)
        json.member("datePublished", export.date)
    }

    private func appendFiles(to json: inout JSONBuilder) {
        for shard in export.shards {
            json.file(
                Manifest.File(path: shard.path, bytes: shard.bytes, sha256: shard.sha256),
                mediaType: export.layout.mediaType)
        }
        for file in export.files where ![LineageFile.fileName, ChecksumList.fileName].contains(file.path) {
            json.file(file, mediaType: Self.mediaType(of: file.path) ?? "application/octet-stream")
        }
    }

    /// Returns nil for `.json`, which some toolkits also use for JSON Lines.
    static func mediaType(of path: String) -> String? {
        let types: [Substring: String] = [
            "csv": "text/csv", "gz": "application/gzip", "jsonl": "application/jsonlines", "tar": "application/x-tar",
            "txt": "text/plain",
        ]
        return path.split(separator: ".").last.flatMap { types[$0] }
    }

    /// The JSON-LD context from the Croissant 1.0 specification.
    private static let context = """
        {"@language":"en","@vocab":"https://schema.org/","arrayShape":"cr:arrayShape","citeAs":"cr:citeAs",\
        "column":"cr:column","conformsTo":"dct:conformsTo","cr":"http://mlcommons.org/croissant/",\
        "data":{"@id":"cr:data","@type":"@json"},"dataType":{"@id":"cr:dataType","@type":"@vocab"},\
        "dct":"http://purl.org/dc/terms/","equivalentProperty":"cr:equivalentProperty",\
        "examples":{"@id":"cr:examples","@type":"@json"},"extract":"cr:extract","field":"cr:field",\
        "fileObject":"cr:fileObject","fileProperty":"cr:fileProperty","fileSet":"cr:fileSet","format":"cr:format",\
        "includes":"cr:includes","isArray":"cr:isArray","isLiveDataset":"cr:isLiveDataset","jsonPath":"cr:jsonPath",\
        "key":"cr:key","md5":"cr:md5","parentField":"cr:parentField","path":"cr:path",\
        "rai":"http://mlcommons.org/croissant/RAI/","recordSet":"cr:recordSet","references":"cr:references",\
        "regex":"cr:regex","repeated":"cr:repeated","replace":"cr:replace","samplingRate":"cr:samplingRate",\
        "sc":"https://schema.org/","separator":"cr:separator","source":"cr:source","subField":"cr:subField",\
        "transform":"cr:transform"}
        """
}

extension JSONBuilder {
    /// Appends a JSON-LD node, whose name defaults to its ID.
    mutating func node(_ type: String, id: String, name: String? = nil, _ members: (inout JSONBuilder) -> Void) {
        object { json in
            json.member("@type", type)
            json.member("@id", id)
            json.member("name", name ?? id)
            members(&json)
        }
    }

    /// Appends nothing if `strings` is empty.
    mutating func member(_ name: String, strings: [String]) {
        guard !strings.isEmpty else { return }
        array(name) { json in
            for string in strings { json.string(string) }
        }
    }

    fileprivate mutating func file(_ file: Manifest.File, mediaType: String) {
        node("cr:FileObject", id: file.path) { json in
            json.member("contentUrl", file.path)
            json.member("contentSize", "\(file.bytes) B")
            json.member("encodingFormat", mediaType)
            json.member("sha256", file.sha256)
        }
    }

    fileprivate mutating func members(of value: MeasuredValue) {
        member("@type", "sc:PropertyValue")
        member("name", value.name)
        member("description", value.title)
        member("value", value.value)
        switch value.kind {
        case .coefficient: break
        case .count(let total):
            member("maxValue", total)
            member("unitText", value.passes == true ? "examples (pass)" : "examples (fail)")
        case .seconds: member("unitText", "s")
        case .decibels: member("unitText", "dBFS")
        }
        member("measurementTechnique", value.method)
        if let interval = value.interval {
            object("valueReference") { json in
                json.member("@type", "sc:QuantitativeValue")
                json.member("name", "95 % interval")
                json.member("minValue", interval.lowerBound)
                json.member("maxValue", interval.upperBound)
            }
        }
    }
}
