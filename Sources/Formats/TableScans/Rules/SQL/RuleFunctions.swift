internal import GRDBSQLite

/// The SQL functions by which rules compare and calculate. `RuleTranslator` writes the calls.
final class RuleFunctions {
    private typealias Arguments = UnsafeMutablePointer<OpaquePointer?>?
    private typealias Body = @convention(c) (OpaquePointer?, Int32, Arguments) -> Void

    /// The calculations that have met a word since their last result, by number.
    private var calculationsWithWords: Set<Int32> = []

    /// Forgets the calculations that an error has interrupted.
    func reset() { calculationsWithWords = [] }

    /// Adds the functions that newer versions of SQLite have, so that a rule can use them with any version.
    static func addNewerBuiltIns(to database: OpaquePointer?) {
        add("concat", to: database) { context, count, arguments in
            RuleFunctions.join((0..<Int(count)).map { arguments![$0] }, separator: [], context)
        }
        add("concat_ws", to: database) { context, count, arguments in
            guard count > 0, let separator = RuleFunctions.bytes(of: arguments![0]) else { return }
            RuleFunctions.join((1..<Int(count)).map { arguments![$0] }, separator: separator, context)
        }
        add("octet_length", count: 1, to: database) { context, _, arguments in
            guard sqlite3_value_type(arguments![0]) != SQLITE_NULL else { return }
            sqlite3_result_int(context, sqlite3_value_bytes(arguments![0]))
        }
    }

    /// - Precondition: This object outlives the database.
    func add(to database: OpaquePointer?) {
        Self.addComparisons(to: database)
        Self.addConversions(to: database)
        addCalculations(to: database)
        Self.addSums(to: database)
    }

    private static func addComparisons(to database: OpaquePointer?) {
        add("rule_compare", count: 3, to: database) { context, _, arguments in
            let comparison = Comparison(rawValue: Int(sqlite3_value_int(arguments![2])))
            guard let holds = comparison.holds(RuleValue(arguments![0]), RuleValue(arguments![1])) else { return }
            sqlite3_result_int(context, holds ? 1 : 0)
        }
        add("rule_min", to: database) { RuleFunctions.extreme(.less, of: $2, count: $1).give(to: $0) }
        add("rule_max", to: database) { RuleFunctions.extreme(.greater, of: $2, count: $1).give(to: $0) }
        sqlite3_create_collation(database, "rule_order", SQLITE_UTF8, nil) { _, countA, a, countB, b in
            let order = RuleValue.collate(
                UnsafeRawBufferPointer(start: a, count: Int(countA)),
                UnsafeRawBufferPointer(start: b, count: Int(countB)))
            return order == .less ? -1 : order == .equal ? 0 : 1
        }
    }

    /// Each of these leaves the values that it does not convert as they are.
    private static func addConversions(to database: OpaquePointer?) {
        add("rule_number", count: 1, to: database) { context, _, arguments in
            let number = RuleValue(arguments![0]).numeric
            if number.double == nil { sqlite3_result_value(context, arguments![0]) } else { number.give(to: context) }
        }
        // SQLite cannot read all offsets, and its versions differ on 30 February and on parts of a millisecond.
        add("rule_time", count: 1, to: database) { context, _, arguments in
            guard case .text(let text) = RuleValue(arguments![0]), let instant = Instant(text, carriesDays: true) else {
                return sqlite3_result_value(context, arguments![0])
            }
            sqlite3_result_double(context, instant.julianDay)
        }
        // Versions of SQLite write a real with 15 or with 17 digits.
        add("rule_text", count: 1, to: database) { context, _, arguments in
            guard case .real(let value) = RuleValue(arguments![0]) else {
                return sqlite3_result_value(context, arguments![0])
            }
            sqlite3_result_text(context, withVaList([value]) { sqlite3_vmprintf("%!.15g", $0) }, -1, sqlite3_free)
        }
    }

    /// SQLite would calculate with a word as with 0. So `rule_operand` notes the word and gives null, which makes the
    /// calculation null, and `rule_result` replaces that null with `notANumber`. Both take the calculation's number first.
    private func addCalculations(to database: OpaquePointer?) {
        let owner = Unmanaged.passUnretained(self).toOpaque()
        Self.add("rule_operand", count: 2, owner: owner, to: database) { context, _, arguments in
            let number = RuleValue(arguments![1]).numeric
            guard case .notANumber = number else { return number.give(to: context) }
            RuleFunctions.owner(of: context).calculationsWithWords.insert(sqlite3_value_int(arguments![0]))
        }
        Self.add("rule_result", count: 2, owner: owner, to: database) { context, _, arguments in
            let value = RuleValue(arguments![1])
            guard case .null = value else { return value.give(to: context) }
            let number = sqlite3_value_int(arguments![0])
            guard RuleFunctions.owner(of: context).calculationsWithWords.remove(number) != nil else { return }
            RuleValue.notANumber.give(to: context)
        }
        Self.add("rule_round", to: database) { context, count, arguments in
            guard let value = RuleValue(arguments![0]).double,
                let places = count > 1 ? RuleValue(arguments![1]).double : 0
            else { return }
            sqlite3_result_double(context, value.roundedAsDecimal(places: Int(max(-400, min(places, 400)))))
        }
        Self.add("rule_add", to: database) { context, count, arguments in
            var sum = CompensatedSum()
            for index in 0..<Int(count) { sum.add(RuleValue(arguments![index])) }
            if sum.count == count { sum.decimalValue.give(to: context) }
        }
    }

    /// Before SQLite 3.43, the rounding errors of these aggregates grow with the number of rows.
    private static func addSums(to database: OpaquePointer?) {
        func add(_ name: String, result: @convention(c) (OpaquePointer?) -> Void) {
            let step: Body = { RuleFunctions.sum(of: $0)?.pointee.add(RuleValue($2![0])) }
            sqlite3_create_function(database, name, 1, SQLITE_UTF8, nil, nil, step, result)
        }
        add("rule_sum") { context in
            if let sum = RuleFunctions.sum(of: context)?.pointee, sum.count > 0 { sum.value.give(to: context) }
        }
        add("rule_total") { context in
            guard let sum = RuleFunctions.sum(of: context)?.pointee else { return }
            (sum.value.double.map(RuleValue.real) ?? .notANumber).give(to: context)
        }
        add("rule_avg") { context in
            guard let sum = RuleFunctions.sum(of: context)?.pointee, sum.count > 0 else { return }
            (sum.value.double.map { .real($0 / Double(sum.count)) } ?? RuleValue.notANumber).give(to: context)
        }
    }

    /// A function that gives no result returns null.
    private static func add(
        _ name: String, count: Int32 = -1, owner: UnsafeMutableRawPointer? = nil, to database: OpaquePointer?,
        _ body: Body
    ) {
        // SQLite evaluates a deterministic function of constants only once, which a function with state must not allow.
        let flags = owner == nil ? SQLITE_UTF8 | SQLITE_DETERMINISTIC : SQLITE_UTF8
        sqlite3_create_function(database, name, count, flags, owner, body, nil, nil)
    }

    private static func owner(of context: OpaquePointer?) -> RuleFunctions {
        Unmanaged.fromOpaque(sqlite3_user_data(context)).takeUnretainedValue()
    }

    private static func sum(of context: OpaquePointer?) -> UnsafeMutablePointer<CompensatedSum>? {
        sqlite3_aggregate_context(context, Int32(MemoryLayout<CompensatedSum>.stride))?
            .assumingMemoryBound(to: CompensatedSum.self)
    }

    /// Returns the least or the greatest argument, null if one is null, and `notANumber` if two have no order.
    private static func extreme(_ wanted: RuleValue.Order, of arguments: Arguments, count: Int32) -> RuleValue {
        guard (0..<Int(count)).allSatisfy({ sqlite3_value_type(arguments![$0]) != SQLITE_NULL }) else { return .null }
        var best = RuleValue(arguments![0])
        for index in 1..<Int(count) {
            let value = RuleValue(arguments![index])
            let order = value.order(best)
            guard order != .different, order != .incomparable else { return .notANumber }
            if order == wanted { best = value }
        }
        return best
    }

    private static func bytes(of value: OpaquePointer?) -> [UInt8]? {
        sqlite3_value_text(value).map { Array(UnsafeBufferPointer(start: $0, count: Int(sqlite3_value_bytes(value)))) }
    }

    private static func join(_ values: [OpaquePointer?], separator: [UInt8], _ context: OpaquePointer?) {
        Array(values.compactMap(bytes).joined(separator: separator)).withUnsafeBytes {
            RuleValue.text($0).give(to: context)
        }
    }
}
