#include "ICUBidi.h"
#include <string.h>
#include <unicode/ubidi.h>

bool icu_reading_order(const uint16_t *line, int32_t count, bool is_right_to_left, int32_t *order, uint8_t *levels) {
    UErrorCode status = U_ZERO_ERROR;
    UBiDi *bidi = ubidi_open();
    if (!bidi) return false;
    ubidi_setReorderingMode(bidi, UBIDI_REORDER_INVERSE_LIKE_DIRECT);
    ubidi_setPara(bidi, line, count, is_right_to_left, NULL, &status);
    ubidi_getVisualMap(bidi, order, &status);
    const UBiDiLevel *found = ubidi_getLevels(bidi, &status);
    if (U_SUCCESS(status)) memcpy(levels, found, count);
    ubidi_close(bidi);
    return U_SUCCESS(status);
}
