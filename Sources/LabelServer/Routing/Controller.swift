/// The endpoints of one resource.
///
/// Its handlers validate the request, call a store or a service with domain values, and wrap the result in a JSON type.
/// The router and the OpenAPI document are both built from `endpoints`.
protocol Controller: Sendable {
    var tag: APITag { get }

    @EndpointBuilder var endpoints: [Endpoint] { get }
}

/// A section of the API reference. Sections appear in this order.
enum APITag: String, CaseIterable {
    case service, accounts, members, projects, uploads, storage, labeling, adjudication, groups, quality, models,
        versions, webhooks
}

@resultBuilder
enum EndpointBuilder {
    static func buildExpression(_ endpoint: Endpoint) -> Endpoint { endpoint }
    static func buildBlock(_ endpoints: Endpoint...) -> [Endpoint] { endpoints }
}
