#include "CellText.h"

#include <arrow/compute/cast.h>
#include <arrow/compute/exec.h>
#include <arrow/memory_pool.h>
#include <arrow/scalar.h>
#include <arrow/type.h>

#include <cstdlib>
#include <cstring>

#include "OutOfRangeDates.h"
#include "ZonedTimes.h"

namespace quorum {
namespace {

using ArrayPointer = std::shared_ptr<arrow::Array>;

/// Appends an ISO 8601 duration such as `P14M3DT0.25S`. Months and days vary in length, so a single number would not
/// do.
void append_interval(int64_t months, int64_t days, int64_t nanoseconds, std::string &out) {
    out += 'P';
    if (months) out += std::to_string(months) + 'M';
    if (days) out += std::to_string(days) + 'D';
    if (!nanoseconds && (months || days)) return;
    constexpr int64_t second = 1'000'000'000;
    out += nanoseconds < 0 ? "T-" : "T";
    out += std::to_string(std::abs(nanoseconds / second));
    if (int64_t fraction = std::abs(nanoseconds % second)) {
        std::string digits = std::to_string(second + fraction);
        digits[0] = '.';
        out += digits.substr(0, digits.find_last_not_of('0') + 1);
    }
    out += 'S';
}

arrow::Status append_other(const arrow::Array &array, int64_t row, std::string &out) {
    ARROW_ASSIGN_OR_RAISE(auto scalar, array.GetScalar(row));
    out += scalar->ToString();
    return arrow::Status::OK();
}

arrow::Status append_cell(const arrow::Array &array, int64_t row, std::string &out) {
    switch (array.type_id()) {
        case arrow::Type::INTERVAL_MONTHS:
            append_interval(static_cast<const arrow::MonthIntervalArray &>(array).Value(row), 0, 0, out);
            return arrow::Status::OK();
        case arrow::Type::INTERVAL_DAY_TIME: {
            auto value = static_cast<const arrow::DayTimeIntervalArray &>(array).GetValue(row);
            append_interval(0, value.days, value.milliseconds * int64_t{1'000'000}, out);
            return arrow::Status::OK();
        }
        case arrow::Type::INTERVAL_MONTH_DAY_NANO: {
            auto value = static_cast<const arrow::MonthDayNanoIntervalArray &>(array).GetValue(row);
            append_interval(value.months, value.days, value.nanoseconds, out);
            return arrow::Status::OK();
        }
        default:
            return append_other(array, row, out);
    }
}

}  // namespace

arrow::Result<ArrayPointer> cast(const ArrayPointer &array, const std::shared_ptr<arrow::DataType> &type) {
    if (array->type()->Equals(type)) return array;
    arrow::compute::CastOptions options;
    options.to_type = type;
    arrow::compute::ExecContext context(arrow::system_memory_pool());
    ARROW_ASSIGN_OR_RAISE(arrow::Datum datum, arrow::compute::Cast(array, options, &context));
    return datum.make_array();
}

arrow::Result<ArrayPointer> cell_texts(const ArrayPointer &array) {
    if (!arrow::is_interval(array->type_id())) {
        auto texts = has_time_zone(*array) ? zoned_time_texts(static_cast<const arrow::TimestampArray &>(*array))
                                           : cast(array, arrow::large_utf8());
        if (texts.ok()) return with_out_of_range_dates(*array, *texts);
        // Both can fail, for example for a time zone that this machine does not know.
    }
    return build_texts(*array, [&](int64_t row, std::string &cell) { return append_cell(*array, row, cell); });
}

arrow::Result<ArrayPointer> interval_texts(const arrow::FixedSizeBinaryArray &array) {
    return build_texts(array, [&](int64_t row, std::string &cell) {
        uint32_t parts[3];  // months, days and milliseconds
        memcpy(parts, array.GetValue(row), sizeof parts);
        append_interval(parts[0], parts[1], parts[2] * int64_t{1'000'000}, cell);
        return arrow::Status::OK();
    });
}

arrow::Result<ArrayPointer> uuid_texts(const arrow::FixedSizeBinaryArray &array) {
    return build_texts(array, [&](int64_t row, std::string &cell) {
        static const char digits[] = "0123456789abcdef";
        const uint8_t *bytes = array.GetValue(row);
        for (int index = 0; index < 16; index++) {
            if (index == 4 || index == 6 || index == 8 || index == 10) cell += '-';
            cell += digits[bytes[index] >> 4];
            cell += digits[bytes[index] & 15];
        }
        return arrow::Status::OK();
    });
}

}  // namespace quorum
