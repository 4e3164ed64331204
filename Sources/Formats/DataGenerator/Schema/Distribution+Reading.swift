internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

extension Distribution {
    private enum Family: String, CaseIterable {
        case uniform, normal, lognormal, exponential, zipf
    }

    /// Reads the distribution of numbers or times: a named family, `quantiles` or `values`.
    init(_ settings: YAMLMapping, scale: Scale) throws {
        let decimals: Int? = scale == .float ? try settings["decimals"]?.integer(in: 0...15) : 0
        let form = try settings.oneOf(["distribution", "quantiles", "values"])
        if let form, form.key == "values" {
            self.init(.listed(try WeightedValues(form.value, zipf: 0, value: scale.value)))
            return
        }
        if let form, form.key == "quantiles" {
            self.init(try Self.quantiles(form.value, scale: scale), decimals: decimals)
            return
        }
        let family: Family = try form?.value.choice("distribution") ?? .uniform
        if let form, scale.isTime && family != .uniform && family != .normal || scale == .float && family == .zipf {
            throw form.value.error("it does not apply to this type; use uniform or normal")
        }
        let bounds = try Self.bounds(settings, family: family, scale: scale)
        // Integers are rounded, so the first and last need the same interval around them as the others.
        let margin = scale == .float ? 0 : 0.5
        let support = (bounds.lowerBound - margin)...(bounds.upperBound + margin)
        let shape: Shape
        switch family {
        case .uniform: shape = .uniform(support.lowerBound, support.upperBound)
        case .normal where scale.isTime:
            shape = .normal(
                mean: try scale.value(try settings.require("mean", example: "2024-05-31")),
                deviation: try settings.require("std", example: "30").positiveNumber())
        case .normal:
            shape = .normal(
                mean: try settings["mean"]?.number(in: Scale.float.range) ?? 0,
                deviation: try settings["std"]?.positiveNumber() ?? 1)
        case .lognormal:
            shape = .lognormal(
                median: try settings["median"]?.positiveNumber() ?? 1,
                sigma: try settings["sigma"]?.positiveNumber() ?? 1)
        case .exponential: shape = .exponential(mean: try settings["mean"]?.positiveNumber() ?? 1)
        case .zipf:
            guard bounds.upperBound - bounds.lowerBound < Double(WeightedValues.maxCount) else {
                throw settings.field.error("zipf allows at most \(WeightedValues.maxCount) values; lower 'max'")
            }
            let values = (Int(bounds.lowerBound)...Int(bounds.upperBound)).map { Double($0) }
            shape = .listed(WeightedValues(values, zipf: try settings["exponent"]?.number(in: 0...10) ?? 1))
        }
        self.init(shape, bounds: bounds, decimals: decimals)
        guard truncate(to: support) else {
            throw settings.field.error("the distribution has almost no values between 'min' and 'max'; widen them")
        }
    }

    private static func bounds(_ settings: YAMLMapping, family: Family, scale: Scale) throws -> ClosedRange<Double> {
        var low = try settings["min"].map(scale.value)
        var high = try settings["max"].map(scale.value)
        if family == .uniform || family == .zipf {
            if scale.isTime { _ = try settings.require("min", example: "2024-01-01") }
            if scale != .float { _ = try settings.require("max", example: scale.isTime ? "2024-12-31" : "100") }
            low = low ?? (family == .zipf || scale == .wordCount ? 1 : 0)
            high = high ?? 1
        }
        let min = low ?? scale.range.lowerBound
        let max = high ?? scale.range.upperBound
        guard min <= max else {
            throw settings.field.error("'min' is \(scale.text(min)), above 'max', \(scale.text(max)); correct one")
        }
        return min...max
    }

    /// Reads a list of evenly spaced quantiles, or a mapping from levels to quantiles.
    private static func quantiles(_ field: YAMLField, scale: Scale) throws -> Shape {
        var levels: [Double] = []
        var values: [Double] = []
        if let elements = field.elements, elements.count > 1 {
            levels = elements.indices.map { Double($0) / Double(elements.count - 1) }
            values = try elements.map(scale.value)
        } else if let members = field.members {
            levels = try members.map { try $0.key.number(in: 0...1) }
            values = try members.map { try scale.value($0.value) }
        }
        guard levels.first == 0, levels.last == 1, zip(levels, levels.dropFirst()).allSatisfy({ $0 < $1 }),
            zip(values, values.dropFirst()).allSatisfy({ $0 <= $1 })
        else {
            throw field.error("list them from the minimum to the maximum, as in [0, 2, 10] or {0: 0, 0.9: 2, 1: 10}")
        }
        return .quantiles(levels: levels, values: values)
    }
}

extension WeightedValues {
    /// Reads a list of values, or a mapping from values to weights.
    ///
    /// - Parameter exponent: The Zipf exponent that gives a list its weights.
    init(_ field: YAMLField, zipf exponent: Double, value: (YAMLField) throws -> Double) throws {
        if let elements = field.elements, !elements.isEmpty {
            self.init(try elements.map(value), zipf: exponent)
        } else if let members = field.members, !members.isEmpty {
            let entries = try members.map { (value: try value($0.key), weight: try $0.value.number(in: 0...1e18)) }
            guard entries.contains(where: { $0.weight > 0 }) else { throw field.error("every weight is 0; raise one") }
            self.init(entries)
        } else {
            throw field.expected("a list of values, or values with their weights")
        }
    }
}
