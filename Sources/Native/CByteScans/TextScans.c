#include <stdlib.h>
#include <string.h>

#include "CByteScans.h"
#include "Vectors.h"

bool scans_are_scalar;

__attribute__((constructor)) static void read_environment(void) { scans_are_scalar = getenv("QUORUM_SCALAR_SCANS"); }

/// The length of the multibyte sequence at the start, or 0 if it is ill-formed (table 3-7 of the Unicode Standard).
static inline long sequence_length(const uint8_t *bytes, long count) {
    uint8_t lead = bytes[0];
    if (is_within(lead, 0xC2, 0xDF)) return count >= 2 && is_within(bytes[1], 0x80, 0xBF) ? 2 : 0;
    long length = lead < 0xF0 ? 3 : 4;
    if (!is_within(lead, 0xE0, 0xF4) || count < length) return 0;
    uint8_t lowest = lead == 0xE0 ? 0xA0 : lead == 0xF0 ? 0x90 : 0x80;
    uint8_t highest = lead == 0xED ? 0x9F : lead == 0xF4 ? 0x8F : 0xBF;
    bool continues = is_within(bytes[2], 0x80, 0xBF) && is_within(bytes[length - 1], 0x80, 0xBF);
    return is_within(bytes[1], lowest, highest) && continues ? length : 0;
}

/// Whether all that is not ASCII in a vector belongs to whole sequences of two bytes, as in most European text.
static inline bool has_only_short_sequences(Bytes bytes) {
    uint32_t leads = bits(within(bytes, 0xC2, 0xDF));
    return (leads << 1 == bits(within(bytes, 0x80, 0xBF))) & (leads * 3 == bits(bytes >= 0x80));
}

/// Validates UTF-8 up to the end, or up to a byte that a JSON string cannot hold as it is.
static inline __attribute__((always_inline)) long validate(const uint8_t *text, long count, bool is_json, bool *is_invalid) {
    long position = 0, last = last_vector(count);
    while (position < count) {
        if (position <= last) {
            Bytes bytes = load(text + position);
            Matches ends = is_json ? (bytes == '"') | (bytes == '\\') | (bytes < ' ') : (Matches){0};
            uint32_t stops = bits(ends | (bytes >= 0x80));
            if (!stops || (!bits(ends) & has_only_short_sequences(bytes))) {
                position += WIDTH;
                continue;
            }
            position += __builtin_ctz(stops);
        }
        uint8_t byte = text[position];
        if (is_json && (byte == '"' || byte == '\\' || byte < ' ')) break;
        if (byte < 0x80) position++;
        while (position < count && text[position] >= 0x80) {
            long length = sequence_length(text + position, count - position);
            if (length == 0) *is_invalid = true;
            position += length ? length : 1;
        }
    }
    return position;
}

long scan_json_text(const void *text, long count, bool *is_invalid) { return validate(text, count, true, is_invalid); }

bool scan_is_utf8(const void *text, long count) {
    bool is_invalid = false;
    validate(text, count, false, &is_invalid);
    return !is_invalid;
}

/// Counts the bytes that are in a range once the bit of lower case is set.
static inline long count_within(const uint8_t *text, long count, uint8_t first, uint8_t last) {
    long found = 0, position = 0;
    for (long end = last_vector(count); position <= end;) {
        // The sum of seven vectors' lanes still fits a signed byte.
        Matches sum = {0};
        for (int round = 0; round < 7 && position <= end; round++, position += WIDTH) {
            sum += within(load(text + position) | 0x20, first, last);
        }
        found += count_of(sum);
    }
#pragma clang loop vectorize(disable)
    for (; position < count; position++) found += is_within(text[position] | 0x20, first, last);
    return found;
}

long scan_scalar_count(const void *text, long count) { return count - count_within(text, count, 0x80, 0xBF); }

long scan_ascii_letter_count(const void *text, long count) { return count_within(text, count, 'a', 'z'); }

long scan_normalise(const void *source, long count, void *target, long *length) {
    const uint8_t *text = source;
    uint8_t *output = target;
    long position = 0, written = *length, last = last_vector(count);
    bool follows_space = written == 0 || output[written - 1] == ' ';
    while (position < count) {
        while (position <= last) {
            Bytes bytes = load(text + position);
            *(Bytes *)(output + written) = bytes | ((Bytes)within(bytes, 'A', 'Z') & 0x20);
            uint32_t spaces = bits(bytes == ' ');
            uint32_t stops = bits((bytes >= 0x80) | within(bytes, '\t', '\r')) | (spaces & (spaces << 1 | follows_space));
            // Both bytes of each letter from U+00DF to U+00FF.
            stops &= ~((bits(bytes == 0xC3) & bits(within(bytes, 0x9F, 0xBF)) >> 1) * 3);
            if (stops) {
                int kept = __builtin_ctz(stops);
                follows_space = (spaces << 1 | follows_space) >> kept & 1;
                position += kept;
                written += kept;
                break;
            }
            follows_space = spaces >> (WIDTH - 1);
            position += WIDTH;
            written += WIDTH;
        }
        if (position == count || text[position] >= 0x80) break;
        do {
            uint8_t byte = text[position++];
            bool is_space = (byte == ' ') | is_within(byte, '\t', '\r');
            output[written] = is_space ? ' ' : byte | is_within(byte, 'A', 'Z') << 5;
            written += !(is_space & follows_space);
            follows_space = is_space;
        } while (position < count && (position > last ? text[position] < 0x80 : text[position] <= ' '));
    }
    *length = written;
    return position;
}

static inline bool is_word_byte(uint8_t byte) {
    return is_within(byte | 0x20, 'a', 'z') | is_within(byte, '0', '9') | (byte == '_') | (byte >= 0x80);
}

/// Converts 64 bytes to lower case, and returns a bit for each that is part of a word.
static inline uint64_t find_word_bytes(uint8_t *text) {
    uint64_t mask = 0;
    if (scans_are_scalar) {
#pragma clang loop vectorize(disable)
        for (int position = 0; position < 64; position++) {
            text[position] |= is_within(text[position], 'A', 'Z') << 5;
            mask |= (uint64_t)is_word_byte(text[position]) << position;
        }
        return mask;
    }
    for (int position = 0; position < 64; position += WIDTH) {
        Bytes bytes = load(text + position);
        Matches letters = within(bytes | 0x20, 'a', 'z');
        *(Bytes *)(text + position) = bytes | ((Bytes)letters & 0x20);
        mask |= (uint64_t)bits(letters | within(bytes, '0', '9') | (bytes == '_') | (bytes >= 0x80)) << position;
    }
    return mask;
}

WordScan scan_words(const void *source, long count, uint8_t *lowercase, uint16_t *bounds) {
    const uint8_t *text = source;
    long length = count < WORD_BLOCK_LENGTH ? count : WORD_BLOCK_LENGTH, found = 0;
    memcpy(lowercase, text, length);
    memset(lowercase + length, 0, 64);
    uint64_t carry = 0;
    for (long offset = 0; offset <= length; offset += 64) {
        uint64_t mask = find_word_bytes(lowercase + offset), changes = mask ^ (mask << 1 | carry);
        carry = mask >> 63;
        long end = found + __builtin_popcountll(changes);
        // Writing a few too many costs less than a branch that cannot be predicted.
        for (; found < end; found += 8) {
#pragma clang loop unroll(full)
            for (int index = 0; index < 8; index++, changes &= changes - 1) {
                bounds[found + index] = offset + __builtin_ctzll(changes | 1ull << 63);
            }
        }
        found = end;
    }
    if (length == count || !is_word_byte(text[length - 1])) return (WordScan){found / 2, length, false};
    // The last run may go on, so the next block starts with it.
    if (bounds[found - 2] > 0) return (WordScan){found / 2 - 1, bounds[found - 2], false};
    while (length < count && is_word_byte(text[length])) length++;
    return (WordScan){0, length, true};
}

NumberBytes scan_number_bytes(const void *source, long count) {
    const uint8_t *text = source;
    long points = 0, pluses = 0, position = 0;
    Matches minuses = {0}, exponents = {0}, others = {0};
    for (; position <= last_vector(count); position += WIDTH) {
        Bytes bytes = load(text + position);
        points += count_of(bytes == '.');
        pluses += count_of(bytes == '+');
        minuses |= bytes == '-';
        exponents |= (bytes | 0x20) == 'e';
        others |= ~(within(bytes, '0', '9') | within(bytes, '-', '.') | (bytes == '+') | ((bytes | 0x20) == 'e'));
    }
    NumberBytes found = {points, pluses, bits(minuses), bits(exponents), bits(others)};
    for (; position < count; position++) {
        switch (text[position]) {
            case '.': found.points++; break;
            case '+': found.pluses++; break;
            case '-': found.has_minus = true; break;
            case 'e':
            case 'E': found.has_exponent = true; break;
            default: found.has_other |= !is_within(text[position], '0', '9');
        }
    }
    return found;
}
