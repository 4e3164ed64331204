#include <charconv>

#include "CByteScans.h"

bool scan_double(const void *text, long count, double *value) {
    const char *start = static_cast<const char *>(text);
    auto [end, error] = std::from_chars(start, start + count, *value);
    return error == std::errc() && end == start + count;
}
