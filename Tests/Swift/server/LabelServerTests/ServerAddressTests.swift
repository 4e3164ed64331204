import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

struct ServerAddressTests {
    @Test(arguments: [
        ("0.0.0.0", "127.0.0.1"), ("0", "127.0.0.1"), ("::", "localhost"), ("0:0:0:0:0:0:0:0", "localhost"),
        ("::1", "[::1]"), ("2001:db8::", "[2001:db8::]"), ("192.0.2.0", "192.0.2.0"), ("labels", "labels"),
    ])
    func linksHaveAHostThatBrowsersOpen(host: String, expected: String) {
        let address = ServerAddress(host: host, port: 8080, setUpToken: nil)
        #expect(address.url(of: "/login") == "http://\(expected):8080/login")
    }
}
