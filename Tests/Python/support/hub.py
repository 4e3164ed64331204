"""A Hugging Face Hub with one dataset repository, and its LFS storage on a second origin."""

import base64
import hashlib
import json
import re
from urllib.parse import parse_qs, urlsplit

import yaml

from support.exports import sha256_of
from support.publish import LoopbackService, Request, Response

REPOSITORY = "team/words"
TOKEN, READ_TOKEN = "hf_write_secret", "hf_read_secret"
API, WEB = f"/api/datasets/{REPOSITORY}", f"/datasets/{REPOSITORY}"
PART_SIZE = 20_000
PAGE_LENGTH = 40
MAX_FILES_PER_REQUEST = 256
MAX_FILES_PER_COMMIT = 1024


def failure(status: int, message: str) -> Response:
    return Response({"error": message}, status, {"X-Error-Code": message})


def is_lfs(path: str) -> bool:
    return path.endswith((".parquet", ".tar", ".flac", ".bin", ".sha256"))


def object_id(path: str, content: bytes, algorithm: str = "sha1") -> str:
    blob = b"blob %d\0%b" % (len(content), content)
    return sha256_of(content) if is_lfs(path) else hashlib.new(algorithm, blob).hexdigest()


class Hub:
    def __init__(self):
        self.api = LoopbackService(self.handle)
        self.storage = LoopbackService(self.handle_storage)
        self.private = True
        self.object_format = "sha1"
        self.large_file_mode = "lfs"
        self.commits: dict[str, dict[str, bytes]] = {}
        self.refs: dict[str, str] = {}
        self.objects: dict[str, bytes] = {}
        self.verify_url = f"{self.api.url}/verify"
        self.environment = {"HF_ENDPOINT": self.api.url, "HF_TOKEN": TOKEN}

    def __enter__(self):
        self.api.__enter__()
        self.storage.__enter__()
        return self

    def __exit__(self, *_):
        self.api.__exit__()
        self.storage.__exit__()

    def files(self, revision: str = "main") -> dict[str, bytes]:
        return self.commits[self.refs.get(revision, revision)]

    def add_commit(self, files: dict[str, bytes]) -> str:
        self.refs["main"] = hashlib.sha1(b"%d" % len(self.commits)).hexdigest()
        self.commits[self.refs["main"]] = files
        return self.refs["main"]

    def handle(self, request: Request) -> Response:
        if request.path == "/complete":
            return self._complete(request)
        token = request.headers.get("Authorization", "").removeprefix("Bearer ")
        if token not in (TOKEN, READ_TOKEN):
            return failure(401, f"Invalid token {token}")
        if token != TOKEN and (request.method not in ("GET", "HEAD") or request.path.endswith("/write")):
            return failure(403, "Forbidden")
        if request.path == "/api/repos/create":
            return self._create(request)
        if not self.commits:
            return failure(404, "RepoNotFound")
        routes = {
            f"GET {API}(?:/revision/(.+))?": self._info,
            f"GET {API}/auth-check/write": lambda _: Response(),
            f"GET {API}/tree/([^/]+)": self._tree,
            f"POST {API}/preupload/main": self._preupload,
            f"POST {API}/commit/main": self._commit,
            f"POST {API}/tag/(.+)": self._tag,
            f"DELETE {API}/tag/(.+)": lambda _, tag: Response({"was": self.refs.pop(tag)}),
            f"(?:GET|HEAD) {WEB}/resolve/([^/]+)/(.+)": self._resolve,
            f"POST {WEB}.git/info/lfs/objects/batch": self._batch,
            "DELETE /api/repos/delete": self._delete,
            "POST /api/validate-yaml": self._validate,
            "POST /verify": self._verify,
        }
        for pattern, route in routes.items():
            if match := re.fullmatch(pattern, f"{request.method} {request.path}"):
                return route(request, *match.groups())
        return failure(400, "Unknown route")

    def handle_storage(self, request: Request) -> Response:
        if "Authorization" in request.headers:
            return failure(400, "A presigned URL takes no token")
        if request.method == "POST":
            return self._verify(request)
        if request.method == "PUT":
            self.objects[request.path[1:]] = request.body
            return Response(headers={"ETag": f'"{sha256_of(request.body)}"'})
        return Response(self.objects[request.path[1:]])

    def _create(self, request):
        body = request.json
        if (body["type"], f"{body['organization']}/{body['name']}") != ("dataset", REPOSITORY):
            return failure(403, "Forbidden")
        if self.commits:
            return failure(409, "Exists")
        self.private = body.get("visibility") == "private"
        self.add_commit({".gitattributes": b""})
        return Response({"url": self.api.url + WEB})

    def _delete(self, request):
        assert request.json == dict(zip(["organization", "name"], REPOSITORY.split("/"), strict=True), type="dataset")
        self.commits, self.refs = {}, {}
        return Response({})

    def _info(self, _, revision):
        commit = self.refs.get(revision or "main", revision)
        siblings = [{"rfilename": path} for path in self.commits[commit]]
        return Response({"id": REPOSITORY, "sha": commit, "private": self.private, "siblings": siblings})

    def _tree(self, request, revision):
        files = self.files(revision)
        folders = sorted({path.rpartition("/")[0] for path in files} - {""})
        entries = [{"type": "directory", "path": path, "oid": "0" * 40} for path in folders]
        entries += [
            {"type": "file", "path": path, "size": len(data), "oid": object_id(path, data)}
            for path, data in files.items()
        ]
        start = int(parse_qs(urlsplit(request.target).query).get("cursor", [0])[0])
        end = start + PAGE_LENGTH
        link = {"Link": f'<{self.api.url}{request.path}?cursor={end}>; rel="next"'}
        return Response(entries[start:end], headers=link if end < len(entries) else {})

    def _validate(self, request):
        header = yaml.safe_load(request.json["content"].split("---\n")[1])
        return Response({}) if isinstance(header, dict) else Response({"errors": [{"message": "No header"}]}, 400)

    def _preupload(self, request):
        assert len(request.json["files"]) <= MAX_FILES_PER_REQUEST
        answers = []
        for file in request.json["files"]:
            assert len(base64.b64decode(file["sample"])) == min(file["size"], 512)
            path = file["path"]
            oid = {"oid": object_id(path, self.files()[path], self.object_format)} if path in self.files() else {}
            mode = self.large_file_mode if is_lfs(path) else "regular"
            answers.append({"path": path, "uploadMode": mode, "shouldIgnore": False} | oid)
        return Response({"files": answers})

    def _batch(self, request):
        assert request.headers["Content-Type"] == "application/vnd.git-lfs+json"
        assert (request.json["operation"], request.json["hash_algo"]) == ("upload", "sha256")
        objects = request.json["objects"]
        for each in objects:
            assert each["size"] > 0
            url = f"{self.storage.url}/{each['oid']}"
            upload = {"href": url}
            if each["size"] > PART_SIZE:
                parts = {f"{number:05}": f"{url}/{number}" for number in range(1, -(-each["size"] // PART_SIZE) + 1)}
                upload = {"href": f"{self.api.url}/complete", "header": {"chunk_size": str(PART_SIZE)} | parts}
            if each["oid"] not in self.objects:
                each["actions"] = {"upload": upload, "verify": {"href": self.verify_url}}
        return Response({"objects": objects})

    def _complete(self, request):
        oid, listed = request.json["oid"], request.json["parts"]
        parts = [self.objects[f"{oid}/{part['partNumber']}"] for part in listed]
        assert [part["etag"] for part in listed] == [f'"{sha256_of(part)}"' for part in parts]
        self.objects[oid] = b"".join(parts)
        return Response({})

    def _verify(self, request):
        content = self.objects[request.json["oid"]]
        is_intact = {"oid": sha256_of(content), "size": len(content)} == request.json
        return Response({}) if is_intact else failure(422, "Damaged")

    def _commit(self, request):
        assert request.headers["Content-Type"] == "application/x-ndjson"
        header, *operations = map(json.loads, request.body.splitlines())
        assert header["key"] == "header" and header["value"]["summary"]
        assert 0 < len(operations) == len({each["value"]["path"] for each in operations}) <= MAX_FILES_PER_COMMIT
        if header["value"].get("parentCommit", self.refs["main"]) != self.refs["main"]:
            return failure(412, "The branch has moved")
        files = dict(self.files())
        for operation in operations:
            match operation:
                case {"key": "file", "value": {"path": path, "content": content, "encoding": "base64"}}:
                    assert not (content and is_lfs(path))
                    files[path] = base64.b64decode(content)
                case {"key": "lfsFile", "value": {"path": path, "oid": oid, "algo": "sha256"}}:
                    files[path] = self.objects[oid]
                case {"key": "deletedFile", "value": {"path": path}} if path in files:
                    del files[path]
                case _:
                    return failure(400, "Invalid operation")
        commit = self.add_commit(files)
        return Response({"commitOid": commit, "commitUrl": f"{self.api.url}{WEB}/commit/{commit}"})

    def _tag(self, request, revision):
        if request.json["tag"] in self.refs:
            return failure(409, "Exists")
        self.refs[request.json["tag"]] = self.refs.get(revision, revision)
        return Response({})

    def _resolve(self, request, revision, path):
        commit = self.refs.get(revision, revision)
        content = self.commits.get(commit, {}).get(path)
        if content is None:
            return failure(404, "EntryNotFound" if commit in self.commits else "RevisionNotFound")
        oid = object_id(path, content)
        headers = {"X-Repo-Commit": commit, "ETag": f'"{oid}"'}
        if oid in self.objects:
            link = {"Location": f"{self.storage.url}/{oid}", "X-Linked-Size": str(len(content))}
            return Response(status=302, headers=headers | link)
        if revision != commit:
            return Response(status=307, headers={"Location": f"{WEB}/resolve/{commit}/{path}"})
        return Response(content, headers=headers)
