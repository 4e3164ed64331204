import CMarkdown
import Foundation
import QuorumCore
import Synchronization

/// Renders annotation guidelines, and the fields of tasks.
package enum Markdown {
    /// cmark's extensions share a global table of special characters, so calls must be serialized.
    private static let lock = Mutex(())
    /// Headings are demoted so that they nest under the page's and the section's own.
    private static let headingOffset: Int32 = 2

    /// Converts GitHub Flavored Markdown to safe HTML. `javascript:` links are removed.
    ///
    /// Short rows of a wide table, or references to a long link, can expand a text a thousandfold. Such a text is shown
    /// as it was written.
    ///
    /// - Parameter showsRawHTML: Whether HTML in the text is shown as text instead of being removed.
    /// - Complexity: O(*n*) in the length of the text.
    package static func html(_ text: String, showsRawHTML: Bool = false) -> String {
        guard !text.isEmpty else { return "" }
        let length = text.utf8.count
        // The fixed time allows for a busy virtual machine, whose page faults count as the thread's own time.
        let limits = markdown_limits(
            memory: min(65_536 + 1000 * length, 128 << 20), output: 1024 + 40 * length,
            seconds: 0.1 + Double(length) / 1e6)
        let rendered = lock.withLock { _ -> String? in
            guard let html = markdown_html(text, length, headingOffset, showsRawHTML, limits) else { return nil }
            defer { free(html) }
            return String(cString: html)
        }
        return rendered ?? "<pre><code>\(XMLEscaping.content.escaped(text))</code></pre>\n"
    }
}
