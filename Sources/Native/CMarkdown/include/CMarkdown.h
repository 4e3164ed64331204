#pragma once
#include <stdbool.h>
#include <stddef.h>

/// What rendering one text may cost: bytes allocated, bytes of HTML, and processor time.
typedef struct {
    size_t memory, output;
    double seconds;
} markdown_limits;

/// Renders GitHub-flavoured Markdown as HTML, with tables, strikethrough and autolinks. Drops script URLs, keeps every
/// line break, and adds `heading_offset` to the level of each heading. Raw HTML is shown as text or else dropped.
///
/// Returns a string that the caller must free, or NULL if a limit is reached.
char *markdown_html(const char *utf8, size_t length, int heading_offset, bool shows_raw_html, markdown_limits limits);

/// Decodes one of HTML's named character references, such as `&eacute;`, by CommonMark's table of them.
///
/// Returns the number of bytes written to `utf8`, or 0 if the name is unknown.
size_t markdown_entity(const char *reference, size_t length, char *utf8, size_t capacity);
