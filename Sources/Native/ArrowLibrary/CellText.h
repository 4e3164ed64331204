// Formats dates, times, decimals, intervals and UUIDs as text.
#pragma once

#include <arrow/array.h>
#include <arrow/array/builder_binary.h>
#include <arrow/memory_pool.h>
#include <arrow/result.h>

#include <memory>
#include <string>

namespace quorum {

/// Every cell as text, in a LargeStringArray.
arrow::Result<std::shared_ptr<arrow::Array>> cell_texts(const std::shared_ptr<arrow::Array> &array);

/// UUIDs of 16 bytes each as `ffffffff-ffff-ffff-ffff-ffffffffffff`.
arrow::Result<std::shared_ptr<arrow::Array>> uuid_texts(const arrow::FixedSizeBinaryArray &array);

/// Formats Parquet intervals, which Arrow exposes as 12 bytes, as ISO 8601 durations.
arrow::Result<std::shared_ptr<arrow::Array>> interval_texts(const arrow::FixedSizeBinaryArray &array);

/// Casts `array`, or returns it unchanged if it already has the type.
arrow::Result<std::shared_ptr<arrow::Array>> cast(
    const std::shared_ptr<arrow::Array> &array, const std::shared_ptr<arrow::DataType> &type);

/// Copies a StringViewArray or BinaryViewArray into an array of `Builder`'s type.
///
/// Arrow's own cast also reads the views of null cells, which need not point to valid memory.
template <typename Builder>
arrow::Result<std::shared_ptr<arrow::Array>> copy_views(const arrow::Array &array) {
    const auto &views = static_cast<const arrow::BinaryViewArray &>(array);
    Builder builder(arrow::system_memory_pool());
    ARROW_RETURN_NOT_OK(builder.Reserve(views.length()));
    for (int64_t row = 0; row < views.length(); row++) {
        if (views.IsNull(row))
            builder.UnsafeAppendNull();
        else
            ARROW_RETURN_NOT_OK(builder.Append(views.GetView(row)));
    }
    return builder.Finish();
}

/// Builds text cell by cell; `append(row, cell)` writes a cell that is not null.
template <typename Append>
arrow::Result<std::shared_ptr<arrow::Array>> build_texts(const arrow::Array &array, Append append) {
    arrow::LargeStringBuilder builder(arrow::system_memory_pool());
    ARROW_RETURN_NOT_OK(builder.Reserve(array.length()));
    std::string cell;
    for (int64_t row = 0; row < array.length(); row++) {
        if (array.IsNull(row)) {
            ARROW_RETURN_NOT_OK(builder.AppendNull());
            continue;
        }
        cell.clear();
        ARROW_RETURN_NOT_OK(append(row, cell));
        ARROW_RETURN_NOT_OK(builder.Append(cell));
    }
    return builder.Finish();
}

}  // namespace quorum
