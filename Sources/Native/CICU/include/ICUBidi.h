#pragma once
#include <stdbool.h>
#include <stdint.h>

/// Inverts the bidirectional algorithm for one line, whose characters are given from left to right.
///
/// Fills `order` with their indices in reading order, and `levels` with their embedding levels, which are odd where the
/// text runs from right to left. Returns false if out of memory.
bool icu_reading_order(const uint16_t *_Nonnull line, int32_t count, bool is_right_to_left, int32_t *_Nonnull order,
                       uint8_t *_Nonnull levels);
