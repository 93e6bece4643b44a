package io.tern.protocols;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.protocols.policy.AccessRules;
import io.tern.protocols.policy.Policies;
import io.tern.protocols.policy.PolicyDocument;
import io.tern.protocols.policy.PolicyReader;
import io.tern.protocols.policy.Principal;
import io.tern.protocols.policy.Question;
import io.tern.protocols.signature.CanonicalRequest;
import io.tern.protocols.signature.HeaderNames;
import io.tern.protocols.signature.RecentClaims;
import io.tern.protocols.signature.Sha256;
import io.tern.protocols.signature.SignatureClaim;
import io.tern.protocols.signature.SignatureScope;
import io.tern.protocols.signature.SignatureV4;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Prints what it costs to know who sends a message of 1 KiB, and to decide whether he may. Not a
 * test: run its main by hand, on a quiet machine.
 */
final class AccessMeasurements {
  private static final int ROUNDS = 300_000;
  private static final int TIMES = 9;
  private static final String ACCOUNT = "000000000000";
  private static final String ACCESS_KEY = "AKIDEXAMPLE";
  private static final String SECRET = "wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY";
  private static final String HOST = "localhost:9324";
  private static final SignatureScope SCOPE = new SignatureScope("20150830", "us-east-1", "sqs");
  private static final long SIGNED_SECONDS = 1_440_938_160;

  /** As large as one that people copy, with conditions that must be looked at. */
  private static final String SENDS =
      """
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow", "Action": ["sqs:ReceiveMessage", "sqs:DeleteMessage", "sqs:Get*"],
         "Resource": "arn:aws:sqs:us-east-1:000000000000:*"},
        {"Effect": "Allow", "Action": "sqs:SendMessage",
         "Resource": "arn:aws:sqs:*:000000000000:ord*",
         "Condition": {"IpAddress": {"aws:SourceIp": ["192.168.0.0/16", "10.0.0.0/8"]}}}]}
      """;

  private static final String PUBLISHES =
      """
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Allow", "Action": "sns:Publish", "Resource": "*"},
        {"Effect": "Deny", "Action": "sqs:*", "Resource": "*",
         "Condition": {"StringNotEquals": {"aws:RequestedRegion": ["us-east-1", "eu-west-1"]}}}]}
      """;

  private static final String OF_THE_QUEUE =
      """
      {"Version": "2012-10-17", "Statement": [
        {"Effect": "Deny", "Principal": "*", "Action": "sqs:*", "Resource": "*",
         "Condition": {"Bool": {"aws:SecureTransport": "false"}}},
        {"Effect": "Allow", "Principal": {"AWS": "arn:aws:iam::000000000000:user/bob"},
         "Action": "sqs:SendMessage", "Resource": "arn:aws:sqs:us-east-1:000000000000:orders"},
        {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"},
         "Action": "sqs:SendMessage", "Resource": "arn:aws:sqs:us-east-1:000000000000:orders",
         "Condition": {"ArnLike": {"aws:SourceArn": "arn:aws:sns:*:000000000000:news"}}}]}
      """;

  private final RecentClaims claims = new RecentClaims();
  private final SignatureV4 signatures = new SignatureV4();
  private final WireRequest request = signed();
  private final Question question = question();
  private final Policies policies =
      new Policies(
          List.of(identity(SENDS), identity(PUBLISHES)),
          null,
          null,
          PolicyReader.read("", OF_THE_QUEUE, PolicyReader.Owner.RESOURCE));

  private AccessMeasurements() {}

  public static void main(String[] arguments) {
    AccessMeasurements measurements = new AccessMeasurements();
    for (int i = 0; i < TIMES; i++) {
      long verified = nanos(measurements::verify);
      long decided = nanos(measurements::decide);
      System.out.printf("verify %d ns, decide %d ns of CPU%n", verified, decided);
    }
  }

  private static long nanos(Runnable work) {
    long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    for (int i = 0; i < ROUNDS; i++) {
      work.run();
    }
    return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / ROUNDS;
  }

  private void verify() {
    SignatureClaim claim = claims.read(request).orElseThrow();
    SignatureV4.checkTime(claim, SIGNED_SECONDS);
    signatures.verify(request, claim, SECRET, List.of(HOST));
  }

  private void decide() {
    if (!AccessRules.decide(question, policies).isAllowed()) {
      throw new IllegalStateException("The policies allow it.");
    }
  }

  private static PolicyDocument identity(String json) {
    return PolicyReader.read("", json, PolicyReader.Owner.IDENTITY);
  }

  /** What boto3 sends. */
  private static WireRequest signed() {
    byte[] body = ("{\"MessageBody\": \"" + "x".repeat(1_005) + "\"}").getBytes(UTF_8);
    Map<String, String> headers = new TreeMap<>();
    headers.put("content-type", "application/x-amz-json-1.0");
    headers.put("host", HOST);
    headers.put("x-amz-date", "20150830T123600Z");
    headers.put("x-amz-target", "AmazonSQS.SendMessage");
    headers.put("x-amzn-query-mode", "true");
    HeaderNames names = HeaderNames.of(String.join(";", headers.keySet()));
    String canonical =
        CanonicalRequest.of(
            "POST", "/", "", names, name -> headers.getOrDefault(name, ""), Sha256.digest(body));
    Map<String, String> all = new HashMap<>(headers);
    all.put("user-agent", "Boto3/1.43.11 md/Botocore#1.43.11 ua/2.1 os/linux#6.1 lang/python#3.13");
    all.put("content-length", Integer.toString(body.length));
    all.put(
        "authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                ACCESS_KEY,
                SCOPE.text(),
                names.text(),
                SCOPE.sign(SCOPE.key(SECRET), "20150830T123600Z", canonical)));
    return new WireRequest("POST", "/", "", all::get, body);
  }

  private static Question question() {
    return new Question(
        new Principal.User(ACCOUNT, "/", "ann", "AIDAANN"),
        "sqs:SendMessage",
        "arn:aws:sqs:us-east-1:000000000000:orders",
        ACCOUNT,
        Map.of(
            "aws:sourceip", List.of("10.1.2.3"),
            "aws:securetransport", List.of("true"),
            "aws:currenttime", List.of("2026-12-23T00:00:00Z"),
            "aws:epochtime", List.of("1766448000"),
            "aws:useragent", List.of("Boto3/1.43.11"),
            "aws:requestedregion", List.of("us-east-1"),
            "aws:resourceaccount", List.of(ACCOUNT),
            "aws:viaawsservice", List.of("false"),
            "aws:resourcetag/team", List.of("tea")));
  }
}
