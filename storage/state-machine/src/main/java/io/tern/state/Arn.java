package io.tern.state;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What AWS calls a thing: {@code arn:partition:service:region:account:resource}. All who read or
 * write one ask here. It knows where its parts are, so that policies compare them without copies.
 */
public final class Arn {
  /** Begins the resource of a target that is a phone number, for which AWS has no ARN. */
  public static final String PHONE = "phone/";

  public static final int PARTS = 6;
  public static final int PARTITION = 1;
  public static final int REGION = 3;

  /** What the actions of operators are about. */
  public static final String CLUSTER = of("tern", "", "", "cluster");

  private static final String START = "arn:";
  private static final String USUAL_PARTITION = "aws";
  private static final int SERVICE = 2;
  private static final int ACCOUNT = 4;
  private static final int RESOURCE = 5;
  private static final Pattern OF_AWS = Pattern.compile("aws[a-z-]{0,32}");
  private static final int WORD_CHARACTERS = 64;
  private static final int QUEUE_CHARACTERS = 80;
  private static final String FIFO = ".fifo";
  private static final Pattern NUMBER = Pattern.compile("[0-9]{12}");

  private final String text;
  private final int[] colons;

  private Arn(String text, int[] colons) {
    this.text = text;
    this.colons = colons;
  }

  /** Takes apart whatever has enough parts; a phone number and an asterisk have not. */
  public static Optional<Arn> split(String text) {
    int[] colons = new int[PARTS - 1];
    int at = -1;
    for (int i = 0; i < colons.length; i++) {
      at = text.indexOf(':', at + 1);
      if (at < 0) {
        return Optional.empty();
      }
      colons[i] = at;
    }
    return Optional.of(new Arn(text, colons));
  }

  /** Reads one of that service. */
  public static Optional<Arn> parse(String service, String text) {
    return split(text).filter(arn -> begins(text) && arn.service().equals(service));
  }

  /** Whether the text is meant as an ARN, and not as a name. */
  public static boolean begins(String text) {
    return text.startsWith(START);
  }

  /** The queue that a caller names; empty unless every part is as those of queues can be. */
  public static Optional<QueueName> queue(String text) {
    return parse("sqs", text)
        .filter(arn ->
            OF_AWS.matcher(arn.partition()).matches()
                && isWord(arn.region(), WORD_CHARACTERS, 0)
                && isWord(arn.account(), WORD_CHARACTERS, 0)
                && isWord(arn.resource(), QUEUE_CHARACTERS, isFifo(text) ? FIFO.length() : 0))
        .map(arn -> new QueueName(arn.account(), arn.resource()));
  }

  /** Whether it has only letters, digits, hyphens and underscores before its suffix, and some. */
  private static boolean isWord(String part, int mostCharacters, int suffixCharacters) {
    int end = part.length() - suffixCharacters;
    for (int i = 0; i < end; i++) {
      char c = part.charAt(i);
      if (c > 'z' || !(Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
        return false;
      }
    }
    return end > 0 && part.length() <= mostCharacters;
  }

  /** The queue that a redrive policy names: only account and name count there. */
  public static Optional<QueueName> redriveQueue(String text) {
    return parse("sqs", text)
        .filter(Arn::isOfOneName)
        .map(arn -> new QueueName(arn.account(), arn.resource()));
  }

  /** The topic that the text names. */
  public static Optional<TopicName> topic(String text) {
    return parse("sns", text)
        .filter(
            arn -> arn.isOfOneName() && !arn.region().isEmpty() && arn.resource().indexOf('/') < 0)
        .map(arn -> new TopicName(arn.region(), arn.account(), arn.resource()));
  }

  /** Reads that of a user, a role or the owner of an account. */
  public static Optional<Arn> identity(String text) {
    return parse("iam", text)
        .filter(arn ->
            OF_AWS.matcher(arn.partition()).matches()
                && arn.region().isEmpty()
                && NUMBER.matcher(arn.account()).matches());
  }

  /** Whether the text names such a resource of that service, in some account. */
  public static boolean names(String service, Pattern resource, String text) {
    return parse(service, text)
        .filter(arn ->
            !arn.partition().isEmpty()
                && !arn.account().isEmpty()
                && resource.matcher(arn.resource()).matches())
        .isPresent();
  }

  /** Whether the ARN, or the name, is of a FIFO topic or queue. */
  public static boolean isFifo(String arnOrName) {
    return arnOrName.endsWith(FIFO);
  }

  /** Writes one. */
  public static String of(String service, String region, String account, String resource) {
    return write(USUAL_PARTITION, service, region, account, resource);
  }

  /** That of a topic. */
  public static String of(TopicName topic) {
    return of("sns", topic.region(), topic.account(), topic.name());
  }

  /** That of a queue, which is in every region, as callers of this one see it. */
  public static String of(String region, QueueName queue) {
    return write(partitionOf(region), "sqs", region, queue.account(), queue.name());
  }

  /** That of the owner of an account. */
  public static String ofAccount(String account) {
    return ofAccount(USUAL_PARTITION, account);
  }

  /** The same in another part of the world. */
  public static String ofAccount(String partition, String account) {
    return write(partition, "iam", "", account, "root");
  }

  private static String write(
      String partition, String service, String region, String account, String resource) {
    return START + partition + ":" + service + ":" + region + ":" + account + ":" + resource;
  }

  /** The part of the world that a region is in. */
  public static String partitionOf(String region) {
    if (region.startsWith("cn-")) {
      return "aws-cn";
    }
    return region.startsWith("us-gov-") ? "aws-us-gov" : USUAL_PARTITION;
  }

  public String text() {
    return text;
  }

  public String partition() {
    return part(PARTITION);
  }

  public String service() {
    return part(SERVICE);
  }

  public String region() {
    return part(REGION);
  }

  public String account() {
    return part(ACCOUNT);
  }

  /** The last part, which may hold colons. */
  public String resource() {
    return part(RESOURCE);
  }

  /** What colons separate in the resource; one piece at least. */
  public List<String> resourcePieces() {
    return List.of(resource().split(":", -1));
  }

  /** Where in the text a part begins. */
  public int start(int part) {
    return part == 0 ? 0 : colons[part - 1] + 1;
  }

  /** Where it ends. */
  public int end(int part) {
    return part == RESOURCE ? text.length() : colons[part];
  }

  private String part(int part) {
    return text.substring(start(part), end(part));
  }

  private boolean isOfOneName() {
    return start(ACCOUNT) < end(ACCOUNT)
        && start(RESOURCE) < text.length()
        && text.indexOf(':', start(RESOURCE)) < 0;
  }
}
