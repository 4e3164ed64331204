#include "CByteScans.h"
#include "Vectors.h"

enum { BLOCK = 64, NONE = -1 };

/// Iterates over the separators, quotes, escapes and line breaks of a text.
typedef struct {
    const uint8_t *text;
    long count;
    RowSyntax syntax;
    /// The offset of the current block, and a bit for each of its marks that is still to come.
    long block;
    uint64_t pending;
} Marks;

static inline uint64_t marks_in_block(const uint8_t *text, long count, RowSyntax syntax) {
    uint64_t found = 0;
    for (long position = 0; position < BLOCK && position + WIDTH <= count; position += WIDTH) {
        Bytes bytes = load(text + position);
        Matches ends = (bytes == syntax.separator) | (bytes == '\n') | (bytes == '\r');
        found |= (uint64_t)bits(ends | (bytes == syntax.quote) | (bytes == syntax.escape)) << position;
    }
    return found;
}

/// The offset of the next mark, or `NONE`. Those in the last, incomplete vector are not found.
static inline __attribute__((always_inline)) long next(Marks *marks) {
    while (!marks->pending) {
        marks->block += BLOCK;
        if (marks->block >= marks->count) return NONE;
        marks->pending = marks_in_block(marks->text + marks->block, marks->count - marks->block, marks->syntax);
    }
    long offset = marks->block + __builtin_ctzll(marks->pending);
    marks->pending &= marks->pending - 1;
    return offset;
}

/// Reads the cell at `start`. Returns the offset of the mark behind it, or `NONE` if the cell is not simple.
static inline __attribute__((always_inline)) long read_cell(Marks *marks, long start, CellSpan *cell) {
    const uint8_t *text = marks->text;
    RowSyntax syntax = marks->syntax;
    long end = next(marks);
    if (end == start && text[end] == syntax.quote && syntax.has_quoting) {
        do end = next(marks);
        while (end != NONE && text[end] == syntax.separator);
        if (end == NONE || text[end] != syntax.quote || end == start + 1) return NONE;
        *cell = (CellSpan){(int32_t)start + 1, (int32_t)end};
        return next(marks) == end + 1 ? end + 1 : NONE;
    }
    while (end != NONE && (text[end] == syntax.quote || text[end] == syntax.escape)) end = next(marks);
    *cell = (CellSpan){(int32_t)start, (int32_t)end};
    return end;
}

long scan_simple_rows(
    const void *source, int32_t count, RowSyntax syntax, long columns, long max_rows, CellSpan *cells, int32_t *row_ends) {
    // The caller's state machine reads every row that is not found here.
    if (scans_are_scalar) return 0;
    const uint8_t *text = source;
    Marks marks = {text, count, syntax, -BLOCK, 0};
    long end = -1;
    for (long row = 0; row < max_rows; row++) {
        for (long column = 0; column < columns; column++) {
            if (column > 0 && text[end] != syntax.separator) return row;
            end = read_cell(&marks, end + 1, &cells[column * max_rows + row]);
            if (end == NONE) return row;
        }
        if (text[end] == '\r' && next(&marks) == end + 1) end++;
        if (text[end] != '\n') return row;
        row_ends[row] = (int32_t)end + 1;
    }
    return max_rows;
}
