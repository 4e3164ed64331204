#include "OutOfRangeDates.h"

#include <arrow/type.h>

#include <chrono>
#include <cstdlib>
#include <string>

#include "CellText.h"

namespace quorum {
namespace {

constexpr int64_t seconds_per_day = 86400;
/// Just before the end of the year 32767, the limit of Arrow's formatter.
constexpr int64_t max_formatted_days = 11'248'000;

struct Unit {
    int64_t per_second;
    int digits;
};

Unit unit(arrow::TimeUnit::type type) {
    static const Unit units[] = {{1, 0}, {1'000, 3}, {1'000'000, 6}, {1'000'000'000, 9}};
    return units[type];
}

void append_padded(int64_t number, size_t width, std::string &out) {
    std::string digits = std::to_string(std::abs(number));
    if (number < 0) out += '-';
    if (digits.size() < width) out.append(width - digits.size(), '0');
    out += digits;
}

/// Appends the proleptic Gregorian date `day` days after 1970-01-01.
void append_date(int64_t day, std::string &out) {
    // std::chrono also stops at the year 32767, but the calendar repeats every 400 years.
    constexpr int64_t days_in_400_years = 146'097;
    const std::chrono::year_month_day date{std::chrono::sys_days{std::chrono::days{day % days_in_400_years}}};
    append_padded(static_cast<int>(date.year()) + day / days_in_400_years * 400, 4, out);
    out += '-';
    append_padded(static_cast<unsigned>(date.month()), 2, out);
    out += '-';
    append_padded(static_cast<unsigned>(date.day()), 2, out);
}

/// Appends the time `value` units after midnight.
void append_time(int64_t value, Unit unit, std::string &out) {
    int64_t seconds = value / unit.per_second;
    append_padded(seconds / 3600, 2, out);
    out += ':';
    append_padded(std::abs(seconds / 60 % 60), 2, out);
    out += ':';
    append_padded(std::abs(seconds % 60), 2, out);
    if (!unit.digits) return;
    out += '.';
    append_padded(std::abs(value % unit.per_second), unit.digits, out);
}

template <typename Array, typename Predicate, typename Append>
arrow::Result<std::shared_ptr<arrow::Array>> replaced(
    const arrow::Array &array, const std::shared_ptr<arrow::Array> &texts, Predicate is_out_of_range, Append append) {
    const auto &values = static_cast<const Array &>(array);
    bool has_out_of_range = false;
    for (int64_t row = 0; row < values.length() && !has_out_of_range; row++) {
        has_out_of_range = values.IsValid(row) && is_out_of_range(values.Value(row));
    }
    if (!has_out_of_range) return texts;
    return build_texts(array, [&](int64_t row, std::string &cell) {
        if (is_out_of_range(values.Value(row)))
            append(values.Value(row), cell);
        else
            cell = static_cast<const arrow::LargeStringArray &>(*texts).GetView(row);
        return arrow::Status::OK();
    });
}

bool is_out_of_range_day(int64_t day) { return day > max_formatted_days || day < -max_formatted_days; }

template <typename Array>
arrow::Result<std::shared_ptr<arrow::Array>> with_out_of_range_times(
    const arrow::Array &values, const std::shared_ptr<arrow::Array> &texts) {
    Unit time_unit = unit(static_cast<const arrow::TimeType &>(*values.type()).unit());
    auto is_out_of_range = [=](int64_t value) { return value < 0 || value >= seconds_per_day * time_unit.per_second; };
    return replaced<Array>(
        values, texts, is_out_of_range, [=](int64_t value, std::string &cell) { append_time(value, time_unit, cell); });
}

arrow::Result<std::shared_ptr<arrow::Array>> with_out_of_range_timestamps(
    const arrow::Array &values, const std::shared_ptr<arrow::Array> &texts) {
    const auto &type = static_cast<const arrow::TimestampType &>(*values.type());
    Unit time_unit = unit(type.unit());
    int64_t per_day = seconds_per_day * time_unit.per_second;
    auto is_out_of_range = [=](int64_t value) { return is_out_of_range_day(value / per_day); };
    return replaced<arrow::TimestampArray>(values, texts, is_out_of_range, [&](int64_t value, std::string &cell) {
        int64_t day = value / per_day - (value % per_day < 0);
        append_date(day, cell);
        cell += ' ';
        append_time(value % per_day + (value % per_day < 0 ? per_day : 0), time_unit, cell);
        if (!type.timezone().empty()) cell += 'Z';
    });
}

}  // namespace

arrow::Result<std::shared_ptr<arrow::Array>> with_out_of_range_dates(
    const arrow::Array &values, const std::shared_ptr<arrow::Array> &texts) {
    constexpr int64_t milliseconds_per_day = seconds_per_day * 1000;
    switch (values.type_id()) {
        case arrow::Type::DATE32: return replaced<arrow::Date32Array>(values, texts, is_out_of_range_day, append_date);
        case arrow::Type::DATE64:
            return replaced<arrow::Date64Array>(
                values, texts, [](int64_t value) { return is_out_of_range_day(value / milliseconds_per_day); },
                [](int64_t value, std::string &cell) { append_date(value / milliseconds_per_day, cell); });
        case arrow::Type::TIME32: return with_out_of_range_times<arrow::Time32Array>(values, texts);
        case arrow::Type::TIME64: return with_out_of_range_times<arrow::Time64Array>(values, texts);
        case arrow::Type::TIMESTAMP: return with_out_of_range_timestamps(values, texts);
        default: return texts;
    }
}

}  // namespace quorum
