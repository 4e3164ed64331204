// Converts any Arrow column to one or more columns of the five `quorum_column_type`s.
#pragma once

#include <arrow/array.h>
#include <arrow/result.h>

#include <string>
#include <vector>

#include "CArrow.h"

namespace quorum {

/// Owns the memory that a `quorum_column` points to.
struct PlainColumn {
    std::string name;
    quorum_column_type type;
    /// LargeString, LargeBinary, Int64, Double or Boolean.
    std::shared_ptr<arrow::Array> array;
    std::vector<uint8_t> validity;
    std::vector<uint8_t> bools;
    bool has_replaced_text = false;
    bool is_nested = false;
    bool is_string = false;
    /// Int32. If it is set, `array` is the dictionary.
    std::shared_ptr<arrow::Array> indices;
    std::vector<double> seconds;

    quorum_column view() const;
};

/// Converts `array` and appends it to `columns`. The result depends only on the type, so all batches have the same
/// columns:
///
/// - numbers, strings and binary are kept, and durations become seconds;
/// - dictionary and run-end encodings are decoded;
/// - `struct<bytes: binary, path: string>` becomes NAME.bytes and NAME.path, and other nested types become JSON;
/// - the rest (dates, times, decimals, unsigned 64-bit integers, UUIDs) becomes text.
arrow::Status append_plain_columns(
    const std::string &name, const std::shared_ptr<arrow::Array> &array, std::vector<PlainColumn> &columns);

/// Converts an array that is not nested, encoded or an extension type. Leaves `validity` and `bools` empty.
arrow::Result<PlainColumn> plain_column(const std::string &name, const std::shared_ptr<arrow::Array> &array);

/// Unwraps an extension array: UUIDs become text, `bool8` becomes booleans, and others return their storage.
arrow::Result<std::shared_ptr<arrow::Array>> without_extension(const std::shared_ptr<arrow::Array> &array);

}  // namespace quorum
