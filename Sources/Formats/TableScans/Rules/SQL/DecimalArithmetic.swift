internal import Glibc

extension Double {
    /// The relative error of a few multiplications. It is less than the distance between two decimals of 15 digits.
    private static let calculationError = 7e-16
    /// From here on, a double does not hold the digit that would decide how to round.
    private static let maxRounded = 1e15
    /// The digits that single precision keeps of any decimal.
    private static let singlePrecisionDigits = 6

    /// Rounds the decimal that this number stands for, with halves away from zero. So 2.675 becomes 2.68, although the
    /// nearest double is slightly less than 2.675.
    ///
    /// - Parameter places: The digits after the point. -2 rounds to hundreds.
    func roundedAsDecimal(places: Int) -> Double {
        let scale = pow(10, Double(Swift.min(places.magnitude, 308)))
        let scaled = places < 0 ? magnitude / scale : magnitude * scale
        guard scaled < Self.maxRounded else { return places == 0 ? rounded() : self }
        let whole = scaled.rounded(.down)
        let tolerance = Swift.min(scaled * Self.calculationError, 0.05)
        let units = scaled - whole >= 0.5 - tolerance ? whole + 1 : whole
        let result = places < 0 ? units * scale : units / scale
        return self < 0 && units > 0 ? -result : result
    }

    /// The decimal that this number stands for if it comes from single precision, which has 0.1 as 0.10000000149.
    /// Any other number is returned as it is.
    @inline(__always)
    var withoutSinglePrecisionError: Double {
        guard Double(Float(self)) == self, self != rounded() else { return self }
        let decimal = roundedAsDecimal(places: Self.singlePrecisionDigits - integerDigits)
        return Float(decimal) == Float(self) ? decimal : self
    }

    /// The digits before the point, or the negated number of zeros after it.
    fileprivate var integerDigits: Int { Int(log10(magnitude).rounded(.down)) + 1 }
}

/// Adds numbers without piling up rounding errors, by Neumaier's method. All its bytes are zero while it is empty.
struct CompensatedSum {
    /// The digits that a double keeps of any decimal.
    private static let significantDigits = 15

    private(set) var count = 0
    private var integer: Int64 = 0
    private var real = 0.0
    private var error = 0.0
    private var maxMagnitude = 0.0
    private var isReal = false
    private var hasWord = false

    /// Ignores null.
    mutating func add(_ value: RuleValue) {
        if case .null = value { return }
        count += 1
        let number = value.numeric
        guard let term = number.double else {
            hasWord = true
            return
        }
        if case .integer(let value) = number, case (let sum, false) = integer.addingReportingOverflow(value) {
            integer = sum
        } else {
            isReal = true
        }
        let sum = real + term
        if sum.isFinite { error += real.magnitude >= term.magnitude ? real - sum + term : term - sum + real }
        real = sum
        maxMagnitude = max(maxMagnitude, term.magnitude)
    }

    /// The sum, which is an integer if all terms are.
    var value: RuleValue { hasWord ? .notANumber : isReal ? .real(real + error) : .integer(integer) }

    /// The sum without the digits that lie beyond the precision of its largest term. 100.005 - 100 is then 0.005.
    var decimalValue: RuleValue {
        guard case .real(let sum) = value, maxMagnitude.isNormal else { return value }
        return .real(sum.roundedAsDecimal(places: max(0, Self.significantDigits - maxMagnitude.integerDigits)))
    }
}
