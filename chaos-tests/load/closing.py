"""What makes a server under test closed, sealed and private. Used by servers.py."""

import base64
import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

OWNER = {"AWS_ACCESS_KEY_ID": "owner", "AWS_SECRET_ACCESS_KEY": "secret-of-the-owner"}
# The load is a user's, so that policies decide about each call: the owner needs none.
ACCESS = """\
format: tern
access:
  policies:
    bench:
      Version: "2012-10-17"
      Statement:
        - {Effect: Allow, Action: "sqs:*", Resource: "arn:aws:sqs:*:*:bench-*"}
        - {Effect: Allow, Action: "sns:*", Resource: "arn:aws:sns:*:*:bench-*"}
        - {Effect: Allow, Action: "kinesis:*", Resource: "arn:aws:kinesis:*:*:stream/bench-*"}
        - {Effect: Allow, Action: ["events:*", "scheduler:*", "cloudwatch:*", "dynamodb:*", "firehose:*", "lambda:*", "iam:PassRole"], Resource: "*"}
  users:
    bench: {policies: [TernReadOnly, bench], keys: [{id: test, secretEnvironment: BENCH_SECRET}]}
"""


class Closing:
    """The keys and certificates of one server, in its folder."""

    def __init__(self, tern: list[str], folder: Path, tls: bool, hosts: Sequence[str] = ()) -> None:
        """`hosts` are the names of the nodes, if clients may learn those."""
        self.tern = tern
        self.folder = folder
        self.names = [f"--name={name}" for name in ("localhost", "127.0.0.1", *hosts)] if hosts else []
        self.authority = folder / "ca.crt" if tls else None

    def options(self) -> list[str]:
        """Makes the files, and returns what each node is started with."""
        master_key = self.folder / "master-key"
        master_key.write_bytes(base64.b64encode(os.urandom(32)))
        options = [
            "--access=closed",
            f"--root-access-key={OWNER['AWS_ACCESS_KEY_ID']}",
            f"--root-secret-key={OWNER['AWS_SECRET_ACCESS_KEY']}",
            f"--master-key-file={master_key}",
        ]
        if self.authority:
            self.run("cluster", "certificates", f"--out={self.folder}", *self.names)
            files = {
                "tls-certificate": "tls.crt", "tls-key": "tls.key",
                "node-certificate": "node.crt", "node-key": "node.key", "node-ca": "ca.crt",
            }  # fmt: skip
            options += [f"--{option}={self.folder / name}" for option, name in files.items()]
        return options

    def declare_user(self, endpoint: str) -> None:
        """Gives the load generators their key."""
        file = self.folder / "access.yaml"
        file.write_text(ACCESS, encoding="utf-8")
        trust = [f"--ca={self.authority}"] if self.authority else []
        self.run("access", "apply", str(file), f"--endpoint={endpoint}", *trust)

    def run(self, *arguments: str, limit_seconds: float = 120, java_options: Sequence[str] = ()) -> None:
        environment = {**os.environ, **OWNER, "BENCH_SECRET": "test"}
        if java_options:
            environment["JAVA_TOOL_OPTIONS"] = " ".join(java_options)
        subprocess.run([*self.tern, *arguments], env=environment, stdout=subprocess.DEVNULL, check=True, timeout=limit_seconds)
