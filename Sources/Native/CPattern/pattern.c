#include "CPattern.h"

#include <stdlib.h>
#include <unicode/uregex.h>
#include <unicode/ustring.h>

// ICU counts its time limit in units of this many steps of backtracking.
enum { steps_per_tick = 10000, max_stack_bytes = 256 << 20 };

struct Pattern {
    URegularExpression *expression;
    /// ICU matches UTF-16 several times as fast as UTF-8.
    UChar *text;
    int32_t capacity;
};

/// Converts into the pattern's buffer. Returns the length, or -1 if the text is too long.
static int32_t convert(Pattern *pattern, const char *utf8, int64_t count) {
    if (count >= INT32_MAX) return -1;
    if (count >= pattern->capacity) {
        UChar *larger = realloc(pattern->text, (size_t)(count + 1) * sizeof(UChar));
        if (!larger) return -1;
        pattern->text = larger;
        pattern->capacity = (int32_t)count + 1;
    }
    UErrorCode status = U_ZERO_ERROR;
    int32_t length = 0;
    u_strFromUTF8WithSub(pattern->text, pattern->capacity, &length, utf8, (int32_t)count, 0xFFFD, NULL, &status);
    return U_SUCCESS(status) ? length : -1;
}

Pattern *pattern_open(const char *utf8, int64_t count, const char **problem) {
    UErrorCode status = U_MEMORY_ALLOCATION_ERROR;
    Pattern *pattern = calloc(1, sizeof *pattern);
    int32_t length = pattern ? convert(pattern, utf8, count) : -1;
    if (length >= 0) {
        status = U_ZERO_ERROR;
        pattern->expression = uregex_open(pattern->text, length, UREGEX_ERROR_ON_UNKNOWN_ESCAPES, NULL, &status);
        uregex_setStackLimit(pattern->expression, max_stack_bytes, &status);
    }
    if (U_SUCCESS(status)) return pattern;
    *problem = u_errorName(status);
    if (pattern) pattern_close(pattern);
    return NULL;
}

void pattern_close(Pattern *pattern) {
    if (pattern->expression) uregex_close(pattern->expression);
    free(pattern->text);
    free(pattern);
}

int32_t pattern_matches(Pattern *pattern, const uint8_t *utf8, int64_t count, int64_t max_steps) {
    int32_t length = convert(pattern, (const char *)utf8, count);
    if (length < 0) return -1;
    UErrorCode status = U_ZERO_ERROR;
    uregex_setTimeLimit(pattern->expression, (int32_t)(max_steps / steps_per_tick + 1), &status);
    uregex_setText(pattern->expression, pattern->text, length, &status);
    UBool matches = uregex_matches(pattern->expression, -1, &status);
    return U_SUCCESS(status) ? matches : -1;
}
