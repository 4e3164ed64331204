import ArgumentParser
package import DataMeasures

extension MeasureSettings {
    /// Returns the settings with which `quorum measure` runs if it is given no option but a settings file.
    package static func commandLineDefaults(file: SettingsFile?) throws -> MeasureSettings {
        try CheckOptions.parse([]).settings(memory: nil, file: file)
    }
}
