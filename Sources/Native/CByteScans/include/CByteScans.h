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

/// Appends ASCII to the `*length` bytes of `output`, in lower case and with single spaces for white space, except at the
/// start. It stops at any other byte but for some lower-case letters of Latin-1, and returns the number of bytes read.
///
/// `output` has room for `count` more bytes, all of which may be overwritten.
long scan_normalise(const void *text, long count, void *output, long *length);

enum { WORD_BLOCK_LENGTH = 447 };

typedef struct {
    /// The number of runs, and of the bytes that have been read.
    long runs, length;
    /// Whether these bytes are instead one run, which is too long for a block.
    bool is_long_run;
} WordScan;

/// Finds the runs of ASCII letters, digits, underscores and bytes that are not ASCII in the first block of a text.
///
/// `lowercase` gets the block with its ASCII in lower case, and `bounds` the start and the end of each run. Both need
/// room for `WORD_BLOCK_LENGTH + 64` elements.
WordScan scan_words(const void *text, long count, uint8_t *lowercase, uint16_t *bounds);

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
