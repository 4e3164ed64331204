"""Debian's nginx as a reverse proxy, with the configuration from the manual."""

import contextlib
import re
import subprocess
import tempfile
from pathlib import Path

from support.program import REPOSITORY
from support.server import PATIENCE_SECONDS, reserve_port, stopped_ports, wait_for

NGINX = Path("/usr/sbin/nginx")
BASIC_AUTH = ("team", "öpen sesame")
CONFIGURATION = """
daemon off;
master_process off;
pid nginx.pid;
events {{}}
http {{
    access_log off;
    client_body_temp_path temporary;
    fastcgi_temp_path temporary;
    proxy_temp_path temporary;
    scgi_temp_path temporary;
    uwsgi_temp_path temporary;
    server {{
        listen 127.0.0.1:{port};
        {directives}
    }}
}}
"""


@contextlib.contextmanager
def running_nginx(upstream: str, has_password: bool = False, max_body: str = "2g", extra: str = ""):
    """Yields the URL of a proxy for `upstream`. `extra` has further directives."""
    assert NGINX.exists(), f"{NGINX} is missing; scripts/setup.sh installs it"
    with tempfile.TemporaryDirectory() as folder, reserve_port() as reservation:
        port = reservation.getsockname()[1]
        directives = _documented_directives(upstream, has_password, max_body) + extra
        Path(folder, "nginx.conf").write_text(CONFIGURATION.format(port=port, directives=directives))
        Path(folder, "htpasswd").write_text(":{PLAIN}".join(BASIC_AUTH))
        process = subprocess.Popen([NGINX, "-p", folder, "-c", "nginx.conf", "-e", "stderr"])
        try:
            # nginx writes this file once it listens.
            wait_for(lambda: Path(folder, "nginx.pid").exists() or process.poll() is not None, "nginx to start")
            assert process.poll() is None, "nginx ended early"
            yield f"http://127.0.0.1:{port}"
        finally:
            stopped_ports.add(port)
            process.kill()
            process.wait(timeout=PATIENCE_SECONDS)


def _documented_directives(upstream: str, has_password: bool, max_body: str) -> str:
    manual = (REPOSITORY / "docs/reference/operating/proxy.md").read_text()
    location, password = re.findall(r"```nginx\n(.*?)```", manual, re.DOTALL)
    location = re.sub(r"(?<=proxy_pass )[^;]+", upstream, location)
    location = re.sub(r"(?<=client_max_body_size )[^;]+", max_body, location)
    return location + (password.replace("/etc/nginx/", "") if has_password else "")
