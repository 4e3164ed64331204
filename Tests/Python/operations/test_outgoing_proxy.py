"""Outgoing requests behind a forward proxy. Names that end in .invalid resolve only at the proxy."""

import datetime
import ssl

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

from support.cuts import bursts
from support.exports import files_of
from support.hub import REPOSITORY, Hub
from support.models import ModelServer, ProjectModel
from support.predict import Predict, judge_mood
from support.program import quorum_binary
from support.proxy import ForwardProxy, behind_proxy
from support.publish import LoopbackService, publish, run
from support.server import wait_for
from support.site import running_site
from support.storage import BUCKET

HOST = "api.model.invalid"


@pytest.fixture(autouse=True)
def no_proxy_of_the_developer(monkeypatch):
    for name in ("https_proxy", "http_proxy", "all_proxy", "no_proxy"):
        monkeypatch.delenv(name, raising=False)
        monkeypatch.delenv(name.upper(), raising=False)


@pytest.fixture
def model():
    with ModelServer(judge_mood) as running:
        yield running


@pytest.fixture
def tls_model(tmp_path):
    """A model with a certificate that nobody trusts. `names` has the name that each handshake asked for."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.datetime.now(datetime.UTC)
    name = x509.Name.from_rfc4514_string(f"CN={HOST}")
    certificate = x509.CertificateBuilder(name, name, key.public_key(), 1, now, now + datetime.timedelta(1))
    certificate = certificate.add_extension(x509.SubjectAlternativeName([x509.DNSName(HOST)]), critical=False)
    pem = serialization.Encoding.PEM
    (tmp_path / "tls.pem").write_bytes(
        key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        + certificate.sign(key, hashes.SHA256()).public_bytes(pem))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(tmp_path / "tls.pem")
    server = ModelServer(judge_mood)
    server.names = []
    context.sni_callback = lambda _, asked, __: server.names.append(asked)
    server.server.socket = context.wrap_socket(server.server.socket, server_side=True)
    server.url = server.url.replace("http:", "https:")
    with server:
        yield server


def problem_of(model: ModelServer, folder, host: str = HOST, **environment: str) -> str | None:
    """Predicts one text, and returns why the run stopped."""
    (folder / "day.txt").write_text("It will rain.")
    predict = Predict(model, folder)
    options = ["--labels=happy,sad", "--patience=0", "--endpoint", behind_proxy(model.url, host) + "/v1?a=b%20c"]
    done = predict.run(folder / "day.txt", *options, **environment)
    assert done.returncode in (0, 1), done.stderr
    return None if done.returncode == 0 and predict.rows[0]["label"] == "sad" else done.stdout + done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("variables", "method"), [
    ({"HTTP_PROXY": "http://{}/"}, "POST"),
    ({"http_proxy": "{}", "HTTP_PROXY": "unusable://", "ALL_PROXY": "unusable://"}, "POST"),
    ({"all_proxy": "http://{}", "HTTP_PROXY": "", "HTTPS_PROXY": "unusable://"}, "POST"),
    ({"ALL_PROXY": "socks5h://{}"}, "SOCKS"),
    ({"HTTP_PROXY": "{}", "NO_PROXY": "del.invalid, api.model.invalid:1,127.0.0.0/8,a.api.model.invalid"}, "POST"),
])
def test_a_request_goes_through_the_proxy_of_its_scheme(model, tmp_path, variables, method):
    with ForwardProxy(model.url) as proxy:
        environment = {name: value.format(proxy.address) for name, value in variables.items()}
        assert problem_of(model, tmp_path, **environment) is None
    assert proxy.requests == [(method, HOST)]
    assert model.requests[0].path == "/v1/chat/completions?a=b%20c"


@pytest.mark.slow_variants
@pytest.mark.parametrize("hosts", ["*", "other, MODEL.invalid.", ".model.invalid", "*.invalid", HOST + ":{}"])
def test_no_proxy_names_hosts_that_are_reached_directly(model, tmp_path, hosts):
    with ForwardProxy(model.url) as proxy:
        problem = problem_of(model, tmp_path, HTTP_PROXY=proxy.url, no_proxy=hosts.format(model.port))
    assert "cannot be resolved" in problem and not proxy.requests


@pytest.mark.slow_variants
@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_loopback_is_reached_directly(model, tmp_path, host):
    with ForwardProxy(model.url) as proxy:
        assert problem_of(model, tmp_path, host, HTTP_PROXY=proxy.url, ALL_PROXY=proxy.url) is None
    assert not proxy.requests


def test_credentials_go_only_to_the_proxy(model, tmp_path):
    with ForwardProxy(model.url, credentials="corp\\ann:se@cr:et") as proxy:
        assert "needs a user name and password" in problem_of(model, tmp_path, HTTP_PROXY=proxy.url)
        problem = problem_of(model, tmp_path, HTTP_PROXY=f"http://ann:mistyped@{proxy.address}")
        assert f"{proxy.url} of HTTP_PROXY rejected the password" in problem and "mistyped" not in problem
        assert problem_of(model, tmp_path, HTTP_PROXY=f"http://corp%5Cann:se%40cr:et@{proxy.address}") is None


@pytest.mark.slow
def test_https_is_tunnelled_and_its_certificate_is_still_checked(tls_model, tmp_path):
    with ForwardProxy(tls_model.url, credentials="ann:secret") as proxy:
        problem = problem_of(tls_model, tmp_path, HTTPS_PROXY=f"ann:secret@{proxy.address}")
    assert "its certificate is invalid" in problem and not tls_model.requests
    assert proxy.requests == [("CONNECT", HOST)] and tls_model.names == [HOST]


@pytest.mark.slow
@pytest.mark.parametrize("variable", ["SSL_CERT_FILE", "CURL_CA_BUNDLE", "REQUESTS_CA_BUNDLE"])
def test_a_certificate_in_the_environment_is_trusted(tls_model, tmp_path, variable):
    variables = {"SSL_CERT_DIR": str(tmp_path / "missing"), variable: str(tmp_path / "tls.pem")}
    with ForwardProxy(tls_model.url) as proxy:
        assert problem_of(tls_model, tmp_path, HTTPS_PROXY=proxy.address, **variables) is None


@pytest.mark.slow
def test_a_folder_of_certificates_is_trusted_beside_a_file_that_has_none(tls_model, tmp_path):
    (tmp_path / "0123abcd.0").symlink_to("tls.pem")
    variables = {"SSL_CERT_DIR": str(tmp_path), "SSL_CERT_FILE": __file__}
    with ForwardProxy(tls_model.url) as proxy:
        assert problem_of(tls_model, tmp_path, HTTPS_PROXY=proxy.address, **variables) is None


@pytest.mark.slow
def test_a_proxy_that_fails_is_named_and_not_bypassed(tls_model, tmp_path):
    with ForwardProxy() as proxy:
        assert f"did not connect to {HOST}" in problem_of(tls_model, tmp_path, HTTPS_PROXY=proxy.url)
    assert f"{proxy.url} of HTTPS_PROXY cannot be reached" in problem_of(tls_model, tmp_path, HTTPS_PROXY=proxy.url)
    for value in (f"https://ann:secret@{proxy.address}", f"socks5://ann:secret@{proxy.address}", "ann:secret"):
        problem = problem_of(tls_model, tmp_path, HTTPS_PROXY=value)
        assert "HTTPS_PROXY " in problem and "secret" not in problem


def test_the_configuration_shows_the_proxy_without_its_password():
    variables = {"https_proxy": "ann:secret@proxy.invalid:3128", "NO_PROXY": "a.invalid"}
    printed = run(quorum_binary(), "serve", "--print-config", env=variables).stdout
    assert "HTTPS_PROXY = http://proxy.invalid:3128" in printed and "NO_PROXY = a.invalid" in printed


@pytest.mark.slow
def test_an_export_reaches_the_hub_and_the_lineage_collector(exports):
    folder = exports["text", "jsonl"]
    with Hub() as hub, LoopbackService() as lineage, ForwardProxy(hub.api.url, lineage.url) as proxy:
        publish(folder, "--push", REPOSITORY, env=hub.environment | {
            "HF_ENDPOINT": behind_proxy(hub.api.url, "hub.invalid"), "HTTP_PROXY": proxy.url,
            "OPENLINEAGE_URL": behind_proxy(lineage.url, "lineage.invalid")})
    assert files_of(folder).items() <= hub.files().items() and len(lineage.requests) == 2
    assert proxy.hosts == {"hub.invalid", "lineage.invalid"}


def add_text(site, project: dict) -> None:
    path = f"/api/v1/projects/{project['id']}/imports?filename=a.jsonl"
    site.lead.call("POST", path, b'{"text": "It will rain."}\n', "application/octet-stream")


def add_webhook(site, project: dict, url: str) -> dict:
    webhook = {"url": url, "events": ["version.frozen"]}
    return site.lead.call("POST", f"/api/v1/projects/{project['id']}/webhooks", webhook)


def mood_project(site) -> dict:
    return site.create_project("Moods", kind="classification", labels=["happy", "sad"], policy="1/1")


@pytest.mark.slow
def test_a_server_reaches_its_model_webhook_collector_and_identity_provider(model, tmp_path):
    with LoopbackService() as service, ForwardProxy(model.url, service.url) as proxy:
        options = [
            "--private-models", "--private-webhooks", "--otlp-endpoint", behind_proxy(service.url, "traces.invalid"),
            "--public-url=https://quorum.invalid", "--oidc-issuer=https://login.invalid", "--oidc-client=quorum"]
        with running_site(tmp_path / "data", options, {"ALL_PROXY": proxy.url}) as site:
            project = ProjectModel(site.lead, mood_project(site))
            add_text(site, project.project)
            add_webhook(site, project.project, behind_proxy(service.url, "hooks.invalid") + "/hook")
            project.connect(behind_proxy(model.url, HOST), "chat")
            assert project.run()["predicted"] == 1
            site.answer("lead", project.project, "sad")
            site.lead.call("POST", f"/api/v1/projects/{project.project['id']}/versions", {})
            with pytest.raises(AssertionError):
                site.visitor.call("POST", "/api/v1/login", {})
            wait_for(lambda: {each.path for each in service.requests} == {"/hook", "/v1/traces"}, "both requests")
    assert proxy.hosts == {HOST, "hooks.invalid", "traces.invalid", "login.invalid"}


@pytest.mark.parametrize("blocks_private", ["false", "true"])
def test_the_guard_against_private_addresses_holds_behind_a_proxy(tls_model, tmp_path, blocks_private):
    with ForwardProxy(tls_model.url) as proxy:
        variables = {
            "HTTPS_PROXY": proxy.url, "NO_PROXY": "near.invalid", "QUORUM_PROXY_BLOCKS_PRIVATE": blocks_private}
        with running_site(tmp_path / "data", [], variables) as site:
            project = ProjectModel(site.lead, mood_project(site))
            # The C library reads the last two as 127.0.0.1.
            refusals = dict.fromkeys(["127.0.0.1", "localhost", "127.1", "2130706433"], "not on the public internet")
            refusals["near.invalid"] = r"cannot be resolved\."
            if blocks_private == "false":
                refusals[HOST] = "cannot be checked.*QUORUM_PROXY_BLOCKS_PRIVATE"
            for host, refusal in refusals.items():
                with pytest.raises(AssertionError, match=refusal):
                    project.connect(behind_proxy(tls_model.url, host), "chat")
                with pytest.raises(AssertionError, match=refusal):
                    add_webhook(site, project.project, behind_proxy(tls_model.url, host))
            assert not proxy.requests and not tls_model.names
            if blocks_private == "true":
                settings = {"api": "chat", "url": behind_proxy(tls_model.url, HOST), "name": "tiny"}
                site.lead.call("POST", f"{project.root}/trials", settings)
                assert proxy.requests == [("CONNECT", HOST)] and tls_model.names == [HOST]


@pytest.mark.slow(release=True)
def test_a_server_and_its_jobs_reach_the_storage(storage, tmp_path):
    with ForwardProxy(storage.endpoint, credentials="ann:secret") as proxy:
        variables = storage.environment | {
            "AWS_ENDPOINT_URL": behind_proxy(storage.endpoint, "s3.invalid"),
            "http_proxy": f"ann:secret@{proxy.address}"}
        with running_site(tmp_path / "data", ["--media", f"s3://{BUCKET}/proxied"], variables) as site:
            project = site.create_project("Tones", policy="1/1")
            site.upload(project, "tones.wav", bursts(2))
            site.answer("lead", project, "tone")
            path = f"/api/v1/projects/{project['id']}"
            version = site.lead.call("POST", f"{path}/versions", {})["name"]
            # The export is written by a child process, which reads the audio from the storage.
            site.lead.call("POST", f"{path}/versions/{version}/exports", {"format": "parquet", "fail_on": "none"})
            wait_for(lambda: site.lead.call("GET", f"{path}/jobs")["jobs"][0]["state"] == "done", "the export")
    assert any(key.endswith(".parquet") for key in storage.keys("proxied/exports/"))
