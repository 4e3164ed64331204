#pragma once
#include <stdint.h>

// ICU's regular expressions, whose headers cannot be imported into Swift. Foundation's have no limit on their work.

typedef struct Pattern Pattern;

/// Compiles a pattern. If it is invalid, returns NULL and sets `*problem` to the name of ICU's error.
Pattern *_Nullable pattern_open(const char *_Nonnull utf8, int64_t count, const char *_Nullable *_Nonnull problem);

void pattern_close(Pattern *_Nonnull pattern);

/// Returns 1 if the whole text matches, 0 if not, and -1 if finding out takes more than about `max_steps` steps.
int32_t pattern_matches(Pattern *_Nonnull pattern, const uint8_t *_Nullable utf8, int64_t count, int64_t max_steps);
