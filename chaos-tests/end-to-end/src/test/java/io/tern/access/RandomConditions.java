package io.tern.access;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Facts of questions and conditions about them, of all operators; for {@link RandomPolicies}. */
final class RandomConditions {

  /**
   * What belongs together.
   *
   * @param keys as AWS spells them
   * @param found values of questions
   * @param wanted values of policies
   */
  private record Kind(
      List<String> operators, List<String> keys, List<String> found, List<String> wanted) {}

  private static final List<Kind> KINDS =
      List.of(
          // Left out: an asterisk as a variable but in patterns, where the judge takes it
          // literally.
          new Kind(
              List.of("StringEquals", "StringEqualsIgnoreCase"),
              List.of("aws:UserAgent", "aws:PrincipalTag/team", "AWS:useragent"),
              List.of("tea", "Tea", "coffee", "ann", "t*"),
              List.of("tea", "TEA", "t*", "${aws:username}", "*")),
          new Kind(
              List.of("StringLike"),
              List.of("aws:UserAgent", "aws:PrincipalTag/team", "AWS:useragent"),
              List.of("tea", "Tea", "coffee", "ann", "t*"),
              List.of("tea", "t*", "?o*e*", "${aws:username}", "t${*}", "*", "*f*f*")),
          // Left out: a variable without a value under "not", where the judge forgets the others.
          new Kind(
              List.of("StringNotEquals", "StringNotEqualsIgnoreCase", "StringNotLike"),
              List.of("aws:UserAgent", "aws:SourceAccount"),
              List.of("tea", "Tea", "coffee", RandomPolicies.A),
              List.of("tea", "TEA", "c*", "${aws:PrincipalTag/none, 'tea'}", RandomPolicies.A)),
          // Left out: 1e2 and +10, which the judge does not read as AWS does.
          new Kind(
              List.of(
                  "NumericEquals",
                  "NumericNotEquals",
                  "NumericLessThan",
                  "NumericLessThanEquals",
                  "NumericGreaterThan",
                  "NumericGreaterThanEquals"),
              List.of("aws:MultiFactorAuthAge"),
              List.of("10", "100", "9"),
              List.of("10", "10.0", "9.5", "010", "-1")),
          new Kind(
              List.of(
                  "DateEquals",
                  "DateNotEquals",
                  "DateLessThan",
                  "DateLessThanEquals",
                  "DateGreaterThan",
                  "DateGreaterThanEquals"),
              List.of("aws:CurrentTime", "aws:TokenIssueTime"),
              List.of("2026-12-23T00:00:00Z", "2026-12-23T10:00:00Z"),
              List.of(
                  "2026-12-23",
                  "2026-12-23T12:00:00+02:00",
                  "2026-12-23T10:00:00.001Z",
                  "2026-12-23T05:00:00-05:00")),
          new Kind(
              List.of("Bool"),
              List.of("aws:SecureTransport", "aws:ViaAWSService"),
              List.of("true", "false"),
              List.of("true", "false", "True")),
          new Kind(
              List.of("BinaryEquals"),
              List.of("aws:Referer"),
              List.of("AQI="),
              List.of("AQI=", "AQM=")),
          // Left out: what the judge confuses, single addresses of the other family and ranges of
          // /0.
          new Kind(
              List.of("IpAddress", "NotIpAddress"),
              List.of("aws:SourceIp"),
              List.of("10.1.2.3", "192.168.0.9", "2001:db8::7"),
              List.of("10.0.0.0/8", "10.1.2.3/32", "192.168.0.8/30", "0.0.0.0/1", "2001:db8::/32")),
          new Kind(
              List.of("ArnEquals", "ArnLike", "ArnNotEquals", "ArnNotLike"),
              List.of("aws:SourceArn", "aws:PrincipalArn"),
              List.of("arn:aws:sns:us-east-1:000000000000:news", "arn:aws:sns:us-east-1:1:a:b"),
              List.of(
                  "arn:aws:sns:*:*:news",
                  "arn:aws:sns:us-east-1:000000000000:news",
                  "arn:aws:sns:*:*:?:b",
                  "arn:aws:iam::*:user/a*",
                  "arn:aws:*:*:*:*")));

  private static final List<String> TAGS = List.of("team", "cost", "stage");
  private static final String TAG_KEYS = "aws:TagKeys";

  private final Random random;

  RandomConditions(Random random) {
    this.random = random;
  }

  Map<String, List<String>> facts() {
    Map<String, List<String>> facts = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (Kind kind : KINDS) {
      for (String key : kind.keys()) {
        // The principal tells his ARN himself.
        if (random.nextInt(3) > 0 && !key.equals("aws:PrincipalArn")) {
          facts.putIfAbsent(key, List.of(one(kind.found())));
        }
      }
    }
    if (random.nextBoolean()) {
      facts.put(TAG_KEYS, TAGS.subList(0, 1 + random.nextInt(TAGS.size())));
    }
    return facts;
  }

  /** By operator and key; mostly none, so that something is allowed. */
  Map<String, Map<String, Object>> next(boolean allows) {
    Map<String, Map<String, Object>> conditions = new TreeMap<>();
    for (int i = Math.max(0, random.nextInt(allows ? 4 : 5) - 1); i > 0; i--) {
      switch (random.nextInt(8)) {
        case 0 ->
            put(conditions, "Null", one(one(KINDS).keys()), Boolean.toString(random.nextBoolean()));
        case 1 ->
            put(
                conditions,
                one(List.of("ForAllValues:", "ForAnyValue:", "")) + one(KINDS.get(0).operators()),
                TAG_KEYS,
                some(TAGS));
        default -> ofKind(conditions, one(KINDS));
      }
    }
    return conditions;
  }

  /** Left out: IfExists with ForAnyValue, where AWS says "true" and the judge "false". */
  private void ofKind(Map<String, Map<String, Object>> conditions, Kind kind) {
    String each = one(List.of("", "", "", "", "ForAllValues:", "ForAnyValue:"));
    String ifExists = random.nextInt(4) == 0 && !each.equals("ForAnyValue:") ? "IfExists" : "";
    put(conditions, each + one(kind.operators()) + ifExists, one(kind.keys()), some(kind.wanted()));
  }

  private static void put(
      Map<String, Map<String, Object>> conditions, String operator, String key, Object values) {
    conditions.computeIfAbsent(operator, _ -> new TreeMap<>()).put(key, values);
  }

  private Object some(List<String> values) {
    List<String> some = new ArrayList<>();
    for (int i = 1 + random.nextInt(2); i > 0; i--) {
      some.add(one(values));
    }
    return some.size() == 1 && random.nextBoolean() ? some.getFirst() : some;
  }

  private <T> T one(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
