"""What can be checked of the GitHub workflows without GitHub."""

import re
from collections.abc import Iterator

import yaml

from repository import Rule, read

TEST = ".github/workflows/test.yml"
RELEASE = ".github/workflows/release.yml"


def pull_requests_are_tested_read_only_in_the_wheels_image() -> Iterator[str]:
    workflow = yaml.safe_load(read(TEST))
    [job] = workflow["jobs"].values()
    if workflow["permissions"] != {"contents": "read"} or "permissions" in job:
        yield f"{TEST}: pull requests may only read the repository"
    if f"\nFROM {job['container']['image']} AS build\n" not in read("Dockerfile"):
        yield f"{TEST}: use the image in which the Dockerfile builds"
    if {"run": "make test"} not in job["steps"]:
        yield f"{TEST}: no step runs make test"


def a_release_publishes_one_wheel_with_its_package_versions() -> Iterator[str]:
    jobs = yaml.safe_load(read(RELEASE))["jobs"].values()
    commands = "\n".join(step.get("run", "") for job in jobs for step in job["steps"])
    # If the two builds differed in an argument, the image would get another wheel than the published one.
    if re.findall(r"docker build (--build-arg QUORUM_REPOSITORY_URL )?", commands).count("") > 0:
        yield f"{RELEASE}: pass QUORUM_REPOSITORY_URL to each docker build"
    if "\nARG QUORUM_REPOSITORY_URL=" not in read("Dockerfile"):
        yield "Dockerfile: declare the argument QUORUM_REPOSITORY_URL"
    if not re.search(r"gh release create .*\.resolved", commands):
        yield f"{RELEASE}: publish the versions of the Swift packages"
    if any(job["runs-on"] < "ubuntu-24.04" for job in jobs):
        yield f"{RELEASE}: GitHub has retired the runners before ubuntu-24.04"


RULES: list[Rule] = [
    pull_requests_are_tested_read_only_in_the_wheels_image, a_release_publishes_one_wheel_with_its_package_versions,
]
