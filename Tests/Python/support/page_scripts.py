"""Calls the pages' scripts in Node, for those tests that need no page."""

import json
import subprocess

from support.program import REPOSITORY

# As much of a browser as the scripts need in order to load: messages, and a document that ignores everything.
RUNNER = """
import { readFileSync } from "node:fs";
globalThis.File ??= (await import("node:buffer")).File;
Object.defineProperty(globalThis, "navigator", { value: { languages: ["en"], platform: "", userAgent: "" } });
Object.defineProperty(globalThis, "localStorage", { value: { getItem: () => null } });
const get = (_, key) => (key === "querySelectorAll" ? () => [] : inert);
const inert = new Proxy(() => {}, { get, apply: () => inert });
globalThis.document = globalThis.addEventListener = inert;
globalThis.fetch = async (url) => new Response(readFileSync(url));

const [url, code, inputs] = JSON.parse(readFileSync(0));
const [module, call] = [await import(url), eval(code)];
console.log(JSON.stringify(await Promise.all(inputs.map((input) => call(module, input)))));
"""


def call_script(path: str, function: str, inputs: list) -> list:
    """Calls a JavaScript function with the module at `static/js/PATH` and each of the inputs."""
    request = json.dumps([(REPOSITORY / "static/js" / path).as_uri(), function, inputs])
    done = subprocess.run(
        ["node", "--input-type=module", "--eval", RUNNER], input=request, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return json.loads(done.stdout)
