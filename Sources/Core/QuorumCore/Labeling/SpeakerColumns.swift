/// The names of the columns that say who is speaking, in snake case. Imports, measures and erasure share them.
package enum SpeakerColumns {
    /// Common Voice's name for the speaker. Beside another of the names, it means a customer.
    package static let client = "client_id"
    /// In order of preference.
    package static let usual = ["speaker", "speaker_id", client, "speaker_name", "spk", "spk_id", "spkid"]
    package static let all =
        usual + ["speaker_no", "speaker_nr", "speaker_nbr", "speaker_number"]
        + ["spk_no", "spk_nr", "spk_nbr", "spk_number", "spk_name"]
}
