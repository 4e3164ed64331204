import Testing

@testable import TableIO

/// Types that polars, pandas, DuckDB and Spark write beyond the common ones (Fixtures/make.py).
@Suite("Arrow types of data frames")
struct ArrowFrameTests {
    private func frame() throws -> Table { try TableReader.read(Fixture.path("frames.arrow")) }

    @Test("Categories come as their values, whatever type those have")
    func categories() throws {
        let table = try frame()
        #expect(table.texts("category") == ["é", nil, "a category of more than twelve bytes"])
        #expect(table.texts("list_category") == ["[null]", nil, #"["a"]"#])
        guard case .float64(let numbers) = table["number_category"]?.storage else {
            Issue.record("number_category is no Double column")
            return
        }
        #expect([numbers[0], numbers[2]] == [2, 0.5])
        #expect(table["number_category"]?.validity == [true, false, true])
    }

    @Test("Durations are seconds, and bool8 is Bool")
    func numbers() throws {
        let table = try frame()
        guard case .float64(let seconds) = table["seconds"]?.storage, case .bool(let flags) = table["flag"]?.storage,
            case .int64(let opaque) = table["opaque"]?.storage
        else {
            Issue.record("a column is of another type")
            return
        }
        #expect([seconds[0], seconds[2]] == [1.5, -0.25])
        #expect([flags[0], flags[2]] == [true, false])
        #expect([opaque[0], opaque[2]] == [7, 8])
        for name in ["seconds", "flag", "opaque"] { #expect(table[name]?.validity == [true, false, true]) }
    }

    @Test("Decimals, dates, intervals and identifiers are text")
    func texts() throws {
        let table = try frame()
        #expect(table.texts("decimal32") == ["1.50", nil, "-0.01"])
        #expect(table.texts("decimal256") == ["1.50", nil, "-0.01"])
        #expect(table.texts("midnight") == ["24:00:00.000000", nil, "00:00:00.000000"])
        #expect(table.texts("forever") == ["294247-01-10 04:00:54.775807", nil, "1970-01-01 00:00:00.000000"])
        #expect(table.texts("interval") == ["P14M3DT0.25S", nil, "PT0S"])
        #expect(
            table.texts("uuid") == [
                "00010203-0405-0607-0809-0a0b0c0d0e0f", nil, "00000000-0000-0000-0000-000000000000",
            ])
        #expect(table.texts("json") == [#"{"a": 1}"#, nil, "[]"])
    }

    @Test("Nested values of any type are JSON")
    func nested() throws {
        let table = try frame()
        #expect(table.texts("list_view") == [#"["a",null]"#, nil, "[]"])
        #expect(table.texts("half_pair") == Array(repeating: "[0.5,null]", count: 3))
        #expect(table.texts("union") == ["1", #""b""#, nil])
        #expect(
            table.texts("struct") == [
                #"{"a":"é","b":1.5,"c":"00010203-0405-0607-0809-0a0b0c0d0e0f","d":true,"e":1,"f":"/w=="}"#,
                #"{"a":null,"b":null,"c":null,"d":null,"e":"b","f":null}"#,
                #"{"a":"a category of more than twelve bytes","b":-0.25,"c":"00000000-0000-0000-0000-000000000000","#
                    + #""d":false,"e":null,"f":""}"#,
            ])
    }

    @Test("Spark's old timestamps reach the year 9999")
    func oldTimestamps() throws {
        let table = try TableReader.read(Fixture.path("int96.parquet"))
        #expect(table.texts("until") == ["9999-12-31 00:00:00.000000", "2024-02-29 12:30:15.250000"])
    }

    @Test("A dictionary may grow and be replaced between batches")
    func dictionaries() throws {
        let table = try TableReader.read(Fixture.path("dictionaries.arrow"))
        #expect(table.texts("label") == ["a", "b", "c", "b", "z"])
    }

    @Test("Bytes that are not UTF-8 are replaced, and a note says so")
    func invalidText() throws {
        let table = try TableReader.read(Fixture.path("latin.parquet"))
        #expect(table.texts("town") == ["K\u{FFFD}ln", "Köln"])
        #expect(table.notes.map(\.code) == [.encoding])
        #expect(table.notes.first?.message.contains("'town'") == true)
        #expect(try frame().notes.isEmpty)
    }

    @Test("Parquet strings that are not marked as text are text all the same")
    func unmarkedText() throws {
        let table = try TableReader.read(Fixture.path("unmarked-text.parquet"))
        #expect(table.texts("text") == ["hello", "é"])
        guard case .binary = table["bytes"]?.storage else {
            Issue.record("bytes is no binary column")
            return
        }
    }
}
