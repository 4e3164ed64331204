import QuorumCore
import ServiceRecords
import Testing

@testable import Exporter
@testable import Transcripts

@Suite struct DatasetCardTests {
    @Test(
        arguments: [
            ("en", "en"), ("en-US", "en"), ("pt_BR", "pt"), ("zh-Hant-TW", "zh"), (" German ", "de"), ("deu", "de"),
            ("ger", "de"), ("Deutsch", "de"), ("日本語", "ja"), ("English (UK)", "en"), ("Swiss German", "gsw"),
            ("iw", "he"), ("ga", "ga"), ("tw", "tw"), ("tl", "tl"), ("Norwegian", "no"), ("cmn", "cmn"), ("xx", nil),
            ("our dialect", nil), ("", nil),
        ] as [(String, String?)])
    func languagesBecomeISO639Codes(text: String, code: String?) {
        #expect(Language(text)?.code == code)
    }

    @Test(
        arguments: [
            ("CC BY-SA 3.0", "cc-by-sa-3.0"), ("The MIT License", "mit"), ("Apache License, Version 2.0", "apache-2.0"),
            ("Creative Commons Attribution-NonCommercial 4.0 International", "cc-by-nc-4.0"), ("CC0", "cc0-1.0"),
            ("http://creativecommons.org/licenses/by/4.0", "cc-by-4.0"), ("ODbL-1.0", "odbl"), ("GPLv3", "gpl-3.0"),
            ("CC BY", nil), ("MIT-0", nil), ("GPL-2.0+", nil), ("CC BY 4.0, research only", nil),
        ] as [(String, String?)])
    func licencesUseTheHubsIdentifiers(text: String, id: String?) {
        #expect(Licence(text).hubID == id)
    }

    @Test(
        arguments: [
            (["MIT", "mit licence"], "license: mit\n"),
            (["Research only: #1"], "license: other\nlicense_name: \"research-only-1\"\nlicense_link: LICENSE\n"),
            (["MIT", "CC0-1.0"], "license: other\nlicense_name: mixed\n"),
            (["MIT", nil], "license: other\nlicense_name: mixed\n"),
            ([nil], "license: unknown\n"),
        ] as [([String?], String)])
    func otherLicencesGetAFile(licences: [String?], expected: String) throws {
        let examples = licences.enumerated().map { index, licence in
            Samples.example(
                index + 1, source: Samples.source(Int64(index + 1), details: SourceDetails(licence: licence)))
        }
        let card = try card(of: examples)
        #expect(card.header.hasPrefix(expected))
        #expect(card.export.metadataFiles.map(\.name).contains("LICENSE") == expected.contains("other"))
    }

    @Test func mixedSampleRatesAreNotDeclared() throws {
        let examples = [Samples.example(1), Samples.example(2, content: Samples.audio(sampleRate: 16_000))]
        let card = try card(of: examples)
        #expect(card.header.contains("  - name: \"audio\"\n    dtype: audio\n"))
        #expect(HuggingFaceFeatures(card.layout.columns).footer.contains(#""audio":{"_type":"Audio"}"#))
        #expect(card.body.contains("different sample rates: 8000 Hz and 16000 Hz"))
    }

    @Test func theBodyReportsAgreementAndLimitations() throws {
        let body = try card(of: [Samples.example(1), Samples.example(2, support: 2, votes: 4)]).body
        for fact in [
            "frozen on 2026-03-01", "(quorum policy 4/7)", "75.0% of an example's answers agree with its label",
            "unanimous for 50.0% of the examples.", "There is no validation or test split.",
            "The train split has only one group.", "No licence is recorded for 1 source.",
        ] {
            #expect(body.contains(fact), "\(fact)")
        }
    }

    @Test func theBodyReportsWhoDecided() throws {
        let people = (1...2).map { Samples.example($0) }
        let experts = [Samples.example(3, support: 1, votes: 4, method: ConsensusLabel.adjudicated)]
        let models = (4...7).map { Samples.example($0, support: 0, votes: 0, method: ConsensusLabel.predicted) }
        let gold = [Samples.example(8, support: 0, votes: 0, method: ConsensusLabel.gold)]
        let body = try card(of: people + experts + models + gold).body
        for fact in [
            "consensus | 2 | 25.0%", "reviewer's decision | 1 | 12.5%", "model prediction | 4 | 50.0%",
            "gold task | 1 | 12.5%", "66.7% of the examples that have answers", "did not see each other's answers",
        ] {
            #expect(body.contains(fact), "\(fact)")
        }
        #expect(try card(of: people, blind: 4).body.contains("For 2 of these, the annotator may have seen"))
        let accepted = try card(of: models).body
        #expect(!accepted.contains("annotator") && !accepted.contains("On average") && !accepted.contains("reviewer"))
    }

    @Test func namesCannotBreakTheCard() throws {
        let card = try card(of: [Samples.example()], name: "a\n---\u{85}<b> [\"c\"](d)")
        #expect(card.header.contains(#"pretty_name: "a\n---\N<b> [\"c\"](d) v1""#))
        #expect(card.body.hasPrefix(##"# a --- &lt;b> \["c"\](d), version v1"##))
    }

    private func card(of examples: [Example], name: String = "P", blind: Int = 6) throws -> DatasetCard {
        var survey = ExportSurvey(examples: 10)
        for example in examples { survey.add(example, mediaSize: 100) }
        let project = try Samples.project(name: name)
        let columns = ExportSchema(project: project, content: survey.content, view: FormView(project)).columns
        return DatasetCard(
            export: ExportDescription(
                project: project, version: Samples.version, options: ExportOptions(),
                layout: FormatLayout(mediaType: "text/plain", columns: columns, loadedFields: columns.map(\.field)),
                survey: survey, shards: [], files: [], answers: AnswerCounts(annotators: 3, count: 6, blind: blind),
                measures: MeasuredValues(), gate: .notChecked, view: FormView(project)))
    }
}
