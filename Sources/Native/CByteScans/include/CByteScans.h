#pragma once
#include <stdbool.h>
#include <stdint.h>

// Loops that look at 16 bytes at a time. They are in C because Swift cannot turn a vector comparison into a bit mask.
// Each finishes byte by byte, and with QUORUM_SCALAR_SCANS in the environment that portable code does all of the work.

#ifdef __cplusplus
extern "C" {
#endif

/// The number of bytes before the first quote, backslash or control character. Sets `*is_invalid` unless they are UTF-8.
long scan_json_text(const void *text, long count, bool *is_invalid);

bool scan_is_utf8(const void *text, long count);

/// The number of Unicode scalars in UTF-8.
long scan_scalar_count(const void *text, long count);

long scan_ascii_letter_count(const void *text, long count);

/// Copies ASCII in lower case, up to any other byte or any white space but a single space. Returns the length.
/// It may also copy the lower-case letters of Latin-1.
///
/// `output` has room for `count` bytes, all of which may be overwritten.
long scan_lowercase(const void *text, long count, bool follows_space, void *output);

/// A bit for each of up to 64 bytes, set for ASCII letters, digits, underscores and all that is not ASCII.
uint64_t scan_word_bytes(const void *text, long count);

typedef struct {
    long points, pluses;
    bool has_minus, has_exponent, has_other;
} NumberBytes;

/// What a text has besides digits.
NumberBytes scan_number_bytes(const void *text, long count);

/// A cell's place in a text, without its quotes.
typedef struct {
    int32_t start, end;
} CellSpan;

typedef struct {
    uint8_t separator, quote, escape;
    bool has_quoting;
} RowSyntax;

/// Finds up to `max_rows` simple rows at the start of delimited text, and returns their number.
///
/// A simple row has exactly `columns` cells and ends with LF or CRLF. Its quoted cells are not empty, and contain no
/// quote, escape or line break. `cells` has `max_rows` places for each column. `row_ends` gets the end of each row.
long scan_simple_rows(
    const void *text, int32_t count, RowSyntax syntax, long columns, long max_rows, CellSpan *cells, int32_t *row_ends);

/// Parses a whole text with std::from_chars. Returns false if it is not a number, or out of range.
bool scan_double(const void *text, long count, double *value);

static inline void prefetch_cache_line(const void *address) { __builtin_prefetch(address); }

#ifdef __cplusplus
}
#endif
