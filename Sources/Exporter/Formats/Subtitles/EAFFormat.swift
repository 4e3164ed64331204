internal import MediaStorage
internal import QuorumCore
internal import ServiceRecords

/// ELAN's annotation format 2.8, with a time-aligned tier for each speaker or label.
struct EAFFormat: TimelineFormat {
    static let info = FormatInfo.timeline(
        name: "eaf", aliases: ["elan"], title: "ELAN", summary: "One .eaf file per source, for ELAN and pympi.")
    static let fileExtension = "eaf"

    private let date: String

    init(_ context: ExportContext) { date = context.version.createdAt.iso8601 }

    static func usesWordTimes(with options: ExportOptions) -> Bool { true }

    var layout: FormatLayout {
        makeLayout(
            mediaType: "application/xml", content: "one annotation per example or segment, in milliseconds",
            note: "Each speaker, or each label of segments, has a tier. Put the source file beside its document. "
                + Tier.wordsNote,
            imports: "import pympi", reader: "pympi.Eaf(path)")
    }

    func document(of cues: [Cue], in source: Source) -> String {
        var times: [CueTime] = []
        var tiers = ""
        for tier in Tier.all(of: cues) {
            tiers += "  <TIER LINGUISTIC_TYPE_REF=\"default-lt\" TIER_ID=\"\(Self.escaped(tier.name))\">\n"
            for cue in tier.intervals {
                times += [cue.start, cue.end]
                tiers += """
                        <ANNOTATION>
                          <ALIGNABLE_ANNOTATION ANNOTATION_ID="a\(times.count / 2)" \
                    TIME_SLOT_REF1="ts\(times.count - 1)" TIME_SLOT_REF2="ts\(times.count)">
                            <ANNOTATION_VALUE>\(Self.escaped(cue.text))</ANNOTATION_VALUE>
                          </ALIGNABLE_ANNOTATION>
                        </ANNOTATION>\n
                    """
            }
            tiers += "  </TIER>\n"
        }
        let slots = times.indices.sorted { times[$0] < times[$1] }.map {
            "    <TIME_SLOT TIME_SLOT_ID=\"ts\($0 + 1)\" TIME_VALUE=\"\(times[$0].milliseconds)\"/>\n"
        }
        let file = source.filename.percentEncoded(keepingSlashes: true)
        let type = file.lowercased().hasSuffix(".wav") ? "audio/x-wav" : "audio/*"
        return """
            <?xml version="1.0" encoding="UTF-8"?>
            <ANNOTATION_DOCUMENT AUTHOR="" DATE="\(date)" FORMAT="2.8" VERSION="2.8" \
            xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" \
            xsi:noNamespaceSchemaLocation="http://www.mpi.nl/tools/elan/EAFv2.8.xsd">
              <HEADER TIME_UNITS="milliseconds">
                <MEDIA_DESCRIPTOR MEDIA_URL="file:///\(file)" MIME_TYPE="\(type)" RELATIVE_MEDIA_URL="./\(file)"/>
                <PROPERTY NAME="lastUsedAnnotationId">\(times.count / 2)</PROPERTY>
              </HEADER>
              <TIME_ORDER>
            \(slots.joined())  </TIME_ORDER>
            \(tiers)  <LINGUISTIC_TYPE GRAPHIC_REFERENCES="false" LINGUISTIC_TYPE_ID="default-lt" TIME_ALIGNABLE="true"/>
            </ANNOTATION_DOCUMENT>\n
            """
    }

    /// XML cannot hold control characters, U+FFFE or U+FFFF.
    private static func escaped(_ text: String) -> String {
        let allowed = PlainText.replacing(["\u{FFFE}": "", "\u{FFFF}": ""], in: PlainText.singleLine(text))
        return XMLEscaping.attribute.escaped(allowed)
    }
}
