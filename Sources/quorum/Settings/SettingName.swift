/// A setting. The raw value is its key in the configuration file and, after `--`, its option.
enum SettingName: String, CaseIterable {
    case data, host, port, database, media, workers
    case mediaPublic = "media-public"
    case s3Endpoint = "s3-endpoint"
    case s3Region = "s3-region"
    case s3AccessKey = "s3-access-key"
    case s3SecretKey = "s3-secret-key"
    case pages = "static"
    case maxUpload = "max-upload"
    /// Where in S3 the API may import from.
    case importFrom = "import-from"
    case trustedProxies = "trusted-proxies"
    /// How long an incomplete upload can be resumed.
    case uploadLife = "upload-life"
    case jobLease = "job-lease"
    /// How long orphaned files are kept.
    case strayLife = "stray-life"
    case privateWebhooks = "private-webhooks"
    case privateModels = "private-models"
    case whisperModels = "whisper-models"
    case noTraining = "no-training"
    /// Encrypts the keys of models. It has no option, because other users can read a command line.
    case secretKey = "secret-key"
    case publicURL = "public-url"
    case oidcIssuer = "oidc-issuer"
    case oidcTenants = "oidc-tenants"
    case oidcClient = "oidc-client"
    case oidcSecret = "oidc-secret"
    case oidcScopes = "oidc-scopes"
    case oidcLabel = "oidc-label"
    case oidcSignUp = "oidc-sign-up"
    case noPasswords = "no-passwords"
    case logLevel = "log-level"
    case otlpEndpoint = "otlp-endpoint"
    case otlpHeaders = "otlp-headers"
    case otlpService = "otlp-service"
    case otlpSampler = "otlp-sampler"
    case otlpSamplerArg = "otlp-sampler-arg"

    /// The setting's environment variables, in order of precedence.
    var variables: [String] {
        switch self {
        // The usual AWS names.
        case .s3Endpoint: ["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"]
        case .s3Region: ["AWS_REGION", "AWS_DEFAULT_REGION"]
        case .s3AccessKey: ["AWS_ACCESS_KEY_ID"]
        case .s3SecretKey: ["AWS_SECRET_ACCESS_KEY"]
        // The OpenTelemetry names.
        case .otlpEndpoint: ["OTEL_EXPORTER_OTLP_ENDPOINT"]
        case .otlpHeaders: ["OTEL_EXPORTER_OTLP_HEADERS"]
        case .otlpService: ["OTEL_SERVICE_NAME"]
        case .otlpSampler: ["OTEL_TRACES_SAMPLER"]
        case .otlpSamplerArg: ["OTEL_TRACES_SAMPLER_ARG"]
        default: ["QUORUM_" + rawValue.uppercased().replacing("-", with: "_")]
        }
    }
}
