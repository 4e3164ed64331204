/// A date in the proleptic Gregorian calendar.
///
/// The conversions are Howard Hinnant's `civil_from_days` and `days_from_civil`. They count in eras of 400 years, and
/// start each year in March so that the leap day comes last.
package struct CivilDate: Hashable, Sendable {
    private static let daysPerEra = 146_097
    /// Days from 0000-03-01 to the Unix epoch, 1970-01-01.
    private static let epoch = 719_468

    package let year: Int
    package let month: Int
    package let day: Int

    /// Does not validate the fields; see `isValid`.
    package init(year: Int, month: Int, day: Int) {
        self.year = year
        self.month = month
        self.day = day
    }

    package init(daysSinceEpoch: Int) {
        let days = daysSinceEpoch + Self.epoch
        let era = (days >= 0 ? days : days - Self.daysPerEra + 1) / Self.daysPerEra
        let dayOfEra = days - era * Self.daysPerEra
        let yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365
        let dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100)
        let monthFromMarch = (5 * dayOfYear + 2) / 153
        day = dayOfYear - (153 * monthFromMarch + 2) / 5 + 1
        month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9
        year = yearOfEra + era * 400 + (month <= 2 ? 1 : 0)
    }

    /// A day past the end of its month carries into the next month.
    package var daysSinceEpoch: Int {
        let yearFromMarch = month > 2 ? year : year - 1
        let era = (yearFromMarch >= 0 ? yearFromMarch : yearFromMarch - 399) / 400
        let yearOfEra = yearFromMarch - era * 400
        let dayOfYear = (153 * (month > 2 ? month - 3 : month + 9) + 2) / 5 + day - 1
        return era * Self.daysPerEra + yearOfEra * 365 + yearOfEra / 4 - yearOfEra / 100 + dayOfYear - Self.epoch
    }

    /// Whether the date exists, unlike 30 February.
    package var isValid: Bool {
        (1...12).contains(month) && (1...28).contains(day) || CivilDate(daysSinceEpoch: daysSinceEpoch) == self
    }
}
