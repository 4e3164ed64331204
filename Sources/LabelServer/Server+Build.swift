package import Hummingbird
import LabelServices
package import LabelStore
import LabelWorker
package import Logging
package import MediaStorage
import NIOCore
package import OTLPTracing

/// Assembles the HTTP server and its background services.
///
/// - Parameters:
///   - spans: The queue for trace spans, or nil if tracing is off.
///   - onRunning: Called with the port once the server accepts requests.
package func buildApplication(
    _ settings: ServerSettings, store: LabelStore, media: any MediaStore, setUp: SetupService,
    spans: SpanQueue? = nil, logger: Logger, onRunning: @escaping @Sendable (Int) -> Void = { _ in }
) -> some ApplicationProtocol {
    let data = DataDirectory(path: settings.work.data)
    let blobs = BlobStore(data: data, media: media, store: store)
    let work = BackgroundWork(settings.work, store: store, media: media, logger: logger)
    let feed = ProjectFeed(store: store, timing: settings.feedTiming, logger: logger)
    let metrics = RequestMetrics()
    let controllers = buildControllers(
        settings, store: store, setUp: setUp, data: data, media: media, blobs: blobs, feed: feed,
        metrics: metrics, spans: spans, logger: logger, onJobQueued: work.wake)
    let router = buildRouter(
        settings, store: store, controllers: controllers, metrics: metrics, isTracing: spans != nil,
        reserve: work.reserve)
    return Application(
        responder: TusMethodOverride(next: router.buildResponder()),
        server: .http1(
            configuration: .init(
                additionalChannelHandlers: [ClientCloseHandler()], idleTimeout: .seconds(settings.idleSeconds))),
        configuration: ApplicationConfiguration(address: .hostname(settings.host, port: settings.port)),
        services: (work.services + [feed]).map { NamedService($0) },
        onServerRunning: { channel in onRunning(channel.localAddress?.port ?? settings.port) },
        logger: logger)
}

/// Routes the pages and the controllers' endpoints through the middleware.
func buildRouter(
    _ settings: ServerSettings, store: LabelStore, controllers: [any Controller], metrics: RequestMetrics,
    isTracing: Bool, reserve: DiskReserve? = nil
) -> Router<BaseRequestContext> {
    let endpoints = controllers.flatMap(\.endpoints)
    let router = Router(context: BaseRequestContext.self, options: .autoGenerateHeadEndpoints)
    if isTracing { router.add(middleware: TracingMiddleware()) }
    let pages = settings.pages.map(PageFiles.init)
    router.addMiddleware {
        SecurityHeaders(mediaOrigin: settings.work.media.publicOrigin)
        RequestLog()
        RequestMetricsMiddleware(metrics: metrics)
        LanguageMiddleware(pages: pages)
        TusMiddleware()
        ProblemMiddleware(endpoints: endpoints)
    }
    PageController(files: pages).addRoutes(to: router)
    router.add(
        endpoints, authorizer: Authorizer(store: store), idempotency: Idempotency(store: store),
        operations: store.operations, proxies: settings.trustedProxies, reserve: reserve)
    return router
}

/// Creates every controller of the API with the services that it needs.
///
/// - Parameter onJobQueued: Called after a job or a model run is queued.
func buildControllers(
    _ settings: ServerSettings, store: LabelStore, setUp: SetupService, data: DataDirectory,
    media: any MediaStore, blobs: BlobStore, feed: ProjectFeed, metrics: RequestMetrics, spans: SpanQueue?,
    logger: Logger, onJobQueued: @escaping @Sendable () -> Void
) -> [any Controller] {
    let mediaFiles = MediaServer(media: media, files: FileServer())
    let hasher = PasswordHasher(cost: settings.passwordCost)
    let accounts = AccountService(
        store: store, hasher: hasher, sessionLength: settings.sessionLifetime, allowsPasswords: settings.allowsPasswords
    )
    let limit = UploadLimit(bytes: settings.maxUploadBytes)
    let uploads = UploadService(store: store, data: data, blobs: blobs, limit: limit, onJobQueued: onJobQueued)
    let resumable = ResumableUploads(
        store: store, data: data, blobs: blobs, limit: limit, lifetime: settings.uploadLifetime,
        onJobQueued: onJobQueued)
    let imports = ImportService(
        settings.work, limit: limit, importFolder: settings.importFolder, store: store, data: data, logger: logger)
    let contexts = ContextService(store: store)
    let cuts = CutService(
        store: store, contexts: contexts, recutter: Recutter(settings.work, data: data, media: media, logger: logger))
    let search = TaskSearchService(store: store)
    let versions = VersionService(
        store: store, onJobQueued: onJobQueued, parseGate: settings.parseGate, findTies: settings.findTies)
    let openID = settings.openID.map {
        OpenIDService(provider: OpenIDProvider($0), store: store, accounts: accounts, logger: logger)
    }
    let erasedFiles = ErasedFileSweep(blobs)
    let meter = StorageMeter(store: store, media: media)
    let speechModels = SpeechModels(settings.work, store: store, media: media)

    let controllers: [any Controller] = [
        HealthController(store: store),
        MetricsController(store: store, data: data, meter: meter, metrics: metrics, spans: spans),
        WorkerController(store: store.jobs),
        AuditController(store: store),
        SetupController(setUp: setUp, accounts: accounts),
        SessionController(store: store, accounts: accounts),
        PasswordController(store: store, accounts: accounts),
        PreferenceController(store: store),
        ResetLinkController(accounts: accounts, store: store),
        LoginController(allowsPasswords: settings.allowsPasswords, openID: openID, store: store),
        UserController(store: store, accounts: accounts),
        TokenController(store: store),
        MemberController(store: store),
        JoinRequestController(store: store),
        InvitationController(store: store, accounts: accounts),
        ProjectController(store: store),
        MarkdownController(),
        TranscriptionAidsController(store: store, settledWords: SettledWords(store: store)),
        LifecycleController(store: store, onJobQueued: onJobQueued),
        LabelController(store: store),
        FeedController(feed: feed, authorizer: Authorizer(store: store), timing: settings.feedTiming),
        SourceController(store: store, uploads: uploads),
        TusController(uploads: resumable),
        ImportController(imports: imports),
        StorageController(store: store, meter: meter),
        ErasureController(store: store, fileSweep: erasedFiles),
        AssignmentController(labeling: store.labeling, lease: settings.lease),
        DeskController(store: store),
        TaskController(store: store, files: mediaFiles),
        CutController(contexts: contexts, cuts: cuts, files: mediaFiles),
        TaskSearchController(search: search, data: data),
        LookupController(lookups: LookupService(settings.work, search: search, data: data, logger: logger)),
        InboxController(store: store),
        FlagController(store: store),
        AdjudicationController(store: store),
        TaskActionController(store: store),
        SpotCheckController(store: store),
        GroupController(store: store, search: GroupSearch(store: store)),
        AcceptanceController(store: store),
        QualityController(service: QualityService(store: store)),
        ModelController(
            store: store.models,
            models: ModelService(settings.work, store: store, local: speechModels, onRunQueued: onJobQueued),
            files: mediaFiles),
        TrainingController(
            store: store, media: media, fileSweep: erasedFiles,
            trainings: TrainingService(
                settings: settings.work, store: store, models: speechModels, onJobQueued: onJobQueued)),
        CaptionController(
            store: store.captions, jobs: store.jobs, fileSweep: erasedFiles,
            captions: CaptionService(settings: settings.work, models: speechModels, uploads: uploads),
            tasks: CaptionTaskService(uploads: uploads)),
        RetrainingController(store: store),
        SampleController(store: store.models),
        ClassifierController(store: store),
        OfferController(store: store),
        ModelReportController(service: ModelReportService(store: store, figures: FigureService(store: store))),
        PlanningController(store: store),
        AllocationController(store: store),
        VersionController(store: store, versions: versions),
        VersionHistoryController(store: store),
        EvaluationController(
            evaluations: EvaluationService(settings.work, limit: limit, store: store, data: data, logger: logger)),
        LineageController(store: store),
        SplitTieController(store: store),
        AcceptedProblemController(store: store, versions: versions, media: mediaFiles.media),
        DataCheckController(
            checks: DataCheckService(settings.work, imports: imports, store: store, data: data, logger: logger)),
        ExportController(store: store, versions: versions, aligners: speechModels),
        StoredExportController(store: store, versions: versions, meter: meter, fileSweep: erasedFiles),
        ArchiveController(versions: versions, media: mediaFiles.media),
        ResultController(versions: versions, files: mediaFiles),
        WebhookController(webhooks: store.webhooks, allowsPrivate: settings.work.allowsPrivateWebhooks),
    ]
    return controllers + [OpenAPIController(describing: controllers)]
}
