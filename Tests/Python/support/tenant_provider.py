"""The provider of the tests as one that many organisations share, as Microsoft Entra ID is at its endpoint `common`.

It calls itself by a template, and each token by the organisation of its person.
"""

import flask
from oidc_provider_mock import _app
from oidc_provider_mock.__main__ import run

TENANTS = {"a-1": "72f988bf-86f1-41af-91ab-2d7cd011db47", "b-2": "0d1e2f3a-0000-4000-8000-000000000002"}


class Code(_app.OpenIDCode):
    def generate_user_info(self, user, scope):
        return super().generate_user_info(user, scope) | {"iss": f"{flask.request.host_url}{TENANTS[user.sub]}/v2.0"}


@_app.blueprint.get("/common/v2.0/.well-known/openid-configuration")
def shared_config():
    return _app.openid_config().json | {"issuer": flask.request.host_url + "{tenantid}/v2.0"}


if __name__ == "__main__":
    _app.OpenIDCode = Code
    run()
