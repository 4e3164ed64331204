// Formats timestamps that have a time zone.
#pragma once

#include <arrow/array.h>
#include <arrow/result.h>

#include <memory>

namespace quorum {

/// Returns whether `array` holds timestamps with a time zone.
bool has_time_zone(const arrow::Array &array);

/// Formats each timestamp as the local time and its offset, such as `2013-01-01 05:00:00-0500`, in a LargeStringArray.
///
/// The text equals that of Arrow's cast, which is ten times as slow because it writes zones through a C++ stream.
/// Fails for a time zone that this machine does not know.
arrow::Result<std::shared_ptr<arrow::Array>> zoned_time_texts(const arrow::TimestampArray &array);

}  // namespace quorum
