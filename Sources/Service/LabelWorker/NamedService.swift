package import ServiceLifecycle

/// A service that is described by the name of its type.
///
/// A `ServiceGroup` describes each service when it starts, and would otherwise list all that it holds, by reflection.
package struct NamedService: Service, CustomStringConvertible {
    private let service: any Service

    package init(_ service: any Service) { self.service = service }

    package var description: String { "\(type(of: service))" }

    package func run() async throws { try await service.run() }
}
