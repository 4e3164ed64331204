import NIOCore

/// Notices when the client closes its side of a connection.
///
/// The server still answers a client that has stopped sending. Without this handler, an endless response would learn that
/// its client has gone only when a write fails.
final class ClientCloseHandler: ChannelInboundHandler, RemovableChannelHandler {
    typealias InboundIn = NIOAny

    private var isClosed = false
    /// The action of the latest response. A connection sends one response at a time.
    private var action: (() -> Void)?

    /// Calls `action` when the client closes `connection`, or at once if the client has done so already.
    static func onClose(of connection: any Channel, _ action: @escaping @Sendable () -> Void) {
        connection.eventLoop.execute {
            // A connection that is gone has no handlers, and the next write to it fails.
            guard let handler = try? connection.pipeline.syncOperations.handler(type: ClientCloseHandler.self) else {
                return
            }
            if handler.isClosed { action() } else { handler.action = action }
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case ChannelEvent.inputClosed = event { noteClose() }
        context.fireUserInboundEventTriggered(event)
    }

    func channelInactive(context: ChannelHandlerContext) {
        noteClose()
        context.fireChannelInactive()
    }

    private func noteClose() {
        isClosed = true
        action?()
        action = nil
    }
}
