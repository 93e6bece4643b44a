"""boto3's client of STS against a Tern server, and what one gets from it against SQS.

Usage: python3 conformance_sts.py open|closed <endpoint> [<endpoint> ...]
Ends with an error when a case fails.
"""

import base64
import json
import sys
import urllib.request

import boto3
from botocore import UNSIGNED
from botocore.config import Config
from botocore.exceptions import ClientError

ROLE = "arn:aws:iam::000000000000:role/service/worker"
IN_ROLE = "arn:aws:sts::000000000000:assumed-role/worker/tea"


def client(service, endpoint, credentials=None, **more):
    keys = credentials or {"AccessKeyId": "dummy", "SecretAccessKey": "dummy", "SessionToken": None}
    return boto3.client(
        service,
        endpoint_url=endpoint,
        region_name="us-east-1",
        aws_access_key_id=keys["AccessKeyId"],
        aws_secret_access_key=keys["SecretAccessKey"],
        aws_session_token=keys["SessionToken"],
        **more,
    )


def part(claims):
    return base64.urlsafe_b64encode(json.dumps(claims).encode()).decode().rstrip("=")


def refused(code, call, **parameters):
    try:
        call(**parameters)
    except ClientError as error:
        assert error.response["Error"]["Code"] == code, error
        return error.response["Error"]["Message"]
    raise AssertionError(f"not refused with {code}")


def main(is_closed, endpoints):
    first, last = endpoints[0], endpoints[-1]
    sts = client("sts", first)
    identity = sts.get_caller_identity()
    assert identity["Account"] == "000000000000", identity
    assert identity["Arn"] == "arn:aws:iam::000000000000:" + ("user/tests" if is_closed else "root"), identity

    # What one node gave out, another knows.
    taken = sts.assume_role(RoleArn=ROLE, RoleSessionName="tea", DurationSeconds=900)
    assert taken["AssumedRoleUser"]["Arn"] == IN_ROLE, taken
    assert client("sts", last, taken["Credentials"]).get_caller_identity()["Arn"] == IN_ROLE
    sqs = client("sqs", last, taken["Credentials"])
    url = sqs.create_queue(QueueName="of-a-role")["QueueUrl"]
    sqs.send_message(QueueUrl=url, MessageBody="tea")

    # As a pod does with the token of its service account.
    token = ".".join([part({"alg": "RS256"}), part({"sub": "pod", "aud": ["tern"], "iss": "https://k8s"}), "x"])
    nobody = client("sts", first, config=Config(signature_version=UNSIGNED))
    if is_closed:
        refused("InvalidIdentityToken", nobody.assume_role_with_web_identity, RoleArn=ROLE, RoleSessionName="tea", WebIdentityToken=token)
    else:
        web = nobody.assume_role_with_web_identity(RoleArn=ROLE, RoleSessionName="tea", WebIdentityToken=token)
        assert (web["SubjectFromWebIdentityToken"], web["Audience"], web["Provider"]) == ("pod", "tern", "https://k8s"), web
        assert client("sts", first, web["Credentials"]).get_caller_identity()["Arn"] == IN_ROLE

    # As tools prove to others who they are.
    with urllib.request.urlopen(sts.generate_presigned_url("get_caller_identity", HttpMethod="GET")) as answer:
        assert b"<Account>000000000000</Account>" in answer.read()

    refused("MissingAuthenticationToken", nobody.get_caller_identity)
    refused("InvalidIdentityToken", nobody.assume_role_with_web_identity, RoleArn=ROLE, RoleSessionName="tea", WebIdentityToken="none")
    refused("ValidationError", sts.assume_role, RoleArn="arn:aws:iam::1:user/worker", RoleSessionName="tea")
    text = refused("ValidationError", sts.assume_role, RoleArn=ROLE, RoleSessionName="green tea")
    assert "'green tea' at 'roleSessionName' failed to satisfy constraint" in text, text


if len(sys.argv) < 3:
    sys.exit(__doc__)
main(sys.argv[1] == "closed", sys.argv[2:])
