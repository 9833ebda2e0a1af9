"""Installs the pinned clients under target/clients. Each function returns the words that start one."""

import functools
import os
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
EXAMPLES = ROOT / "examples"
TARGET = ROOT / "target" / "clients"
JAVA = ["java", "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
PACKAGES = {"javac": "a JDK, version 25", "mvn": "Apache Maven 3.10"}


def call(*words, folder=ROOT):
    if not shutil.which(words[0]):
        raise RuntimeError(f"`{words[0]}` is missing: install {PACKAGES.get(words[0], 'it')}, then run this again.")
    done = subprocess.run(words, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600)
    if done.returncode != 0:
        raise RuntimeError(f"`{words[0]}` has failed:\n{done.stdout}")
    return done.stdout


def installed(name, pins, install):
    """Returns a folder that `install` has filled. A copy of the file of pins shows that it is up to date."""
    folder = TARGET / name
    copy = folder / ".installed"
    if not copy.exists() or copy.read_bytes() != pins.read_bytes():
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        install(folder)
        shutil.copy(pins, copy)
    return folder


def compiled(name, project, *more_paths):
    call("javac", "-version")  # Without a JDK, Maven's own message is about JAVA_HOME.
    pom = project / "pom.xml"
    copy = ["mvn", "-q", "-B", "-f", pom, "validate", "dependency:copy-dependencies", "-DincludeScope=runtime"]
    jars = installed(name, pom, lambda folder: call(*copy, f"-DoutputDirectory={folder}"))
    classes = TARGET / f"{name}-classes"
    shutil.rmtree(classes, ignore_errors=True)
    call("javac", "-proc:none", "-parameters", "-cp", jars / "*", "-d", classes, *project.rglob("*.java"))
    return [*JAVA, "-cp", os.pathsep.join(map(str, [classes, jars / "*", *more_paths]))]


@functools.cache
def java():
    """Kafka's client, tools and broker, and the programs in java/. The name of a class follows."""
    return compiled("kafka", HERE / "java")


@functools.cache
def spring():
    project = EXAMPLES / "spring"
    return [*compiled("spring", project, project / "src/main/resources"), "example.Shop"]


@functools.cache
def python():
    """Python with confluent-kafka. The name of a script follows."""
    pins = EXAMPLES / "python" / "requirements.txt"
    pip = [sys.executable, "-m", "pip", "install", "--quiet", "-r", pins, "--target"]
    folder = installed("python", pins, lambda folder: call(*pip, folder))
    return ["env", f"PYTHONPATH={folder}", sys.executable]


@functools.cache
def go():
    """The program in go/. The name of a check follows."""
    call("go", "build", "-buildvcs=false", "-o", TARGET / "franz-go", ".", folder=HERE / "go")
    return [TARGET / "franz-go"]


@functools.cache
def go_example() -> list[object]:
    """The test of the example, compiled first, because that can take longer than a test may."""
    call("go", "test", "-c", "-buildvcs=false", "-o", TARGET / "go-example", ".", folder=EXAMPLES / "go")
    return [TARGET / "go-example"]


@functools.cache
def kcat():
    """kcat from conda-forge. Without micromamba, it is the one that the system has."""
    if shutil.which("kcat") and not shutil.which("micromamba"):
        return ["kcat"]
    pins = HERE / "kcat.txt"
    create = ["micromamba", "create", "--yes", "--override-channels", "--channel", "conda-forge", "--file", pins]
    return [installed("kcat", pins, lambda folder: call(*create, "--prefix", folder / "env")) / "env/bin/kcat"]


def kafkajs(script):
    """A script of the example. Node.js looks for packages beside the script, so it runs from a copy."""
    project = EXAMPLES / "kafkajs"

    def install(folder):
        for name in ["package.json", "package-lock.json", ".npmrc"]:
            shutil.copy(project / name, folder)
        call("npm", "ci", "--ignore-scripts", folder=folder)

    folder = installed("kafkajs", project / "package-lock.json", install)
    shutil.copy(project / "connection.mjs", folder)
    return ["node", shutil.copy(project / script, folder)]


if __name__ == "__main__":
    # For `cargo xtask test kafka`: prints the words that start Java, one on each line.
    try:
        print(*java(), sep="\n")
    except RuntimeError as error:
        sys.exit(str(error))
