// The helpers that stores share, so that one transaction can span several of them.
//
// A store's own helpers extend its `Transaction`, where no other store can call them. Shared ones extend one of these
// protocols, in the folder of the store that owns them. Each `Transaction` lists the protocols that it uses.

/// Reading a project's random sample, and counting the tasks that it loses.
protocol SampleReading: StoreTransaction {}

/// Reading a project's settings, labels, roles and sources, and locking them against changes.
protocol ProjectReading: SampleReading {}

/// Appending to the audit log and reading it.
protocol AuditLogging: StoreTransaction {}

/// Queueing events for a project's webhooks.
protocol WebhookEnqueuing: StoreTransaction {}

/// Recording what a restored backup must not undo. Such a change is written with `Store.revoke`.
protocol RevocationRecording: StoreTransaction {}

/// Adding members, and revoking a user's credentials.
protocol AccessChanging: AuditLogging, ProjectReading {}

/// Locking tasks, validating answers, and deriving the tasks' states and labels.
protocol TaskDeciding: AuditLogging, ProjectReading, WebhookEnqueuing {}

/// Locking annotators and assignments, asking who may answer a task, and ending leases.
protocol Leasing: TaskDeciding {}

/// Beginning and ending an annotator's pause.
protocol Pausing: Leasing {}

/// Creating tasks in bulk, and giving them their place in the sample and the order.
protocol TaskInserting: SampleReading {}

/// Adding the tasks that a copied project is waiting for.
protocol TaskCopying: ProjectReading, TaskInserting {}

/// Removing a project's model.
protocol ModelDisconnecting: StoreTransaction {}

/// Running the erasure rules that are declared for a scope.
protocol RuleApplying: AuditLogging {}

/// Applying allocations to tasks.
protocol TaskReserving: StoreTransaction {}

/// Finding the chunks next to a task's own.
protocol ChunkContextReading: StoreTransaction {}

/// Validating and storing predictions, and asking a model for more.
protocol PredictionWriting: ProjectReading {}

/// Locking, ending and requeueing jobs.
protocol JobEnding: RuleApplying, WebhookEnqueuing {}

/// Finding the exports that contain erased data, and recording what they lost.
protocol ExportTracing: StoreTransaction {}
