/// Decides which passages are boilerplate, such as system prompts, chat templates, licences and headers.
///
/// Boilerplate occurs in many distinct texts, so sharing it does not suggest that two of them are duplicates.
package enum Boilerplate {
    /// A passage is boilerplate if more than this many distinct texts of one corpus contain it. GPT-3's contamination
    /// filter uses the same limit (Brown et al. 2020, appendix C).
    package static let maxTexts = 10
    /// In a small dataset, a passage is boilerplate if it occurs in at least this many texts and in most of them.
    static let minTexts = 5

    /// Returns whether a passage that two corpora share is common enough to be boilerplate.
    ///
    /// - Parameters:
    ///   - a, b: The number of distinct texts that contain the passage in each corpus.
    ///   - textCount: The number of texts in both corpora.
    @inline(__always)
    static func isBoilerplate(_ a: Int32, _ b: Int32, of textCount: Int) -> Bool {
        // Chance divides the texts with one instruction, so those of both corpora count if each has several.
        max(a, b) > maxTexts || (min(a, b) > 1 && a + b > maxTexts) || (a + b >= minTexts && Int(a + b) * 2 > textCount)
    }
}
