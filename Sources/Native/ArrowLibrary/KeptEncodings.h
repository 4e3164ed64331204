// Passes on a file's dictionaries and times, so that they need not be recovered from the text of each cell.
#pragma once

#include "PlainColumns.h"

namespace quorum {

/// Whether the array has rows, which are indices into a small dictionary of strings.
bool is_string_dictionary(const arrow::Array &array);

/// Converts such an array without decoding it.
arrow::Result<PlainColumn> dictionary_column(const std::string &name, const arrow::DictionaryArray &array);

/// The seconds since 1970 of each row. Empty unless all are dates, or timestamps in UTC, with years of four digits.
std::vector<double> seconds_since_1970(const arrow::Array &array);

}  // namespace quorum
