package io.tern.node.links;

import io.tern.node.api.Replies;
import io.tern.node.catalogue.SubscribedQueues;
import io.tern.node.outbound.WebAddress;
import io.tern.proto.links.Link;
import io.tern.proto.links.Remote;
import io.tern.proto.links.RemoteSecret;
import io.tern.protocols.TernException;
import io.tern.state.Arn;
import io.tern.state.QueueName;
import io.tern.state.limits.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What remotes and links must be. Every check throws a {@link TernException} with the cause. */
final class LinkChecks {
  private static final Pattern NAME = Pattern.compile("[\\w.-]{1,80}");
  private static final Pattern FULL_NAME = Pattern.compile("([\\w-]{1,64}:)?" + NAME.pattern());
  private static final Pattern ROLE =
      Pattern.compile("arn:aws[a-z-]{0,32}:iam::[\\w-]{1,64}:role/[!-~]{1,576}");
  private static final Pattern EXTERNAL_ID = Pattern.compile("([\\w+=,.@:/-]{2,1224})?");
  private static final Pattern QUEUE = Pattern.compile("[\\w-]{1,75}\\.fifo|[\\w-]{1,80}");
  private static final Pattern REGION = Pattern.compile("[\\w-]{1,64}");
  private static final Pattern KEY_ID = Pattern.compile("[\\w+=@.-]{1,128}");
  private static final Pattern PRINTABLE = Pattern.compile("[!-~]*");
  private static final Pattern QUEUE_ARNS =
      Pattern.compile(
          "arn:aws[a-z-]{0,32}:sqs:[\\w-]{1,64}:[\\w-]{1,64}:([\\w.-]{1,80}|[\\w.-]{0,80}\\*)");

  private LinkChecks() {}

  /** Checks a remote by itself. */
  static void remote(Remote remote, RemoteSecret secret) {
    name("remote", remote.getName());
    require(
        remote.getUrlsCount() > 0 && remote.getUrlsCount() <= LinkLimits.URLS_OF_REMOTE,
        "A remote has 1 to " + LinkLimits.URLS_OF_REMOTE + " URLs.");
    remote.getUrlsList().forEach(LinkChecks::url);
    require(REGION.matcher(remote.getRegion()).matches(), "The region is not valid.");
    credentials(remote.getAccessKeyId(), secret);
    role(remote);
    require(
        remote.getQueueArnsCount() <= LinkLimits.QUEUE_ARNS_OF_REMOTE,
        "A remote has at most "
            + LinkLimits.QUEUE_ARNS_OF_REMOTE
            + " queue ARNs; use a * to name many.");
    require(
        remote.getQueueArnsList().stream().allMatch(QUEUE_ARNS.asMatchPredicate()),
        "A queue ARN has the form arn:aws:sqs:REGION:ACCOUNT:NAME, and only the name may end in *.");
  }

  private static void role(Remote remote) {
    if (remote.getRoleArn().isEmpty()) {
      require(
          remote.getExternalId().isEmpty() && remote.getStsUrl().isEmpty(),
          "An external ID or an STS URL needs a role.");
      return;
    }
    require(
        ROLE.matcher(remote.getRoleArn()).matches(),
        "A role's ARN has the form arn:aws:iam::ACCOUNT:role/NAME.");
    require(!remote.getAccessKeyId().isEmpty(), "A role needs an access key that may assume it.");
    require(
        EXTERNAL_ID.matcher(remote.getExternalId()).matches(),
        "An external ID has 2 to 1224 letters, digits and characters of _+=,.@:/-.");
    if (!remote.getStsUrl().isEmpty()) {
      url(remote.getStsUrl());
    }
  }

  private static void url(String url) {
    require(
        url.length() <= LinkLimits.URL_CHARACTERS
            && PRINTABLE.matcher(url).matches()
            && WebAddress.parse(url)
                .filter(address -> address.userInfo().isEmpty() && !address.target().contains("?"))
                .isPresent(),
        "A remote's URL begins with http:// or https://, has no user, password or query, and at most "
            + LinkLimits.URL_CHARACTERS
            + " characters.");
  }

  private static void credentials(String keyId, RemoteSecret secret) {
    String both = secret.getSecretAccessKey() + secret.getSessionToken();
    require(
        keyId.isEmpty() ? both.isEmpty() : !secret.getSecretAccessKey().isEmpty(),
        "Give both the access key ID and its secret, or neither.");
    require(keyId.isEmpty() || KEY_ID.matcher(keyId).matches(), "The access key ID is not valid.");
    require(
        both.length() <= LinkLimits.SECRET_CHARACTERS && PRINTABLE.matcher(both).matches(),
        "The secret and the session token have at most "
            + LinkLimits.SECRET_CHARACTERS
            + " printable ASCII characters together.");
  }

  /** Checks that no queue would belong to two remotes. */
  static void amongRemotes(Remote remote, List<Remote> all) {
    List<Remote> others =
        all.stream().filter(other -> !other.getName().equals(remote.getName())).toList();
    if (others.size() >= LinkLimits.REMOTES) {
      throw new TernException(
          ErrorCode.OVER_LIMIT, "A cluster has at most " + LinkLimits.REMOTES + " remotes.");
    }
    for (Remote other : others) {
      for (String ours : remote.getQueueArnsList()) {
        require(
            other.getQueueArnsList().stream()
                .noneMatch(theirs ->
                    SubscribedQueues.covers(ours, theirs) || SubscribedQueues.covers(theirs, ours)),
            "Remote " + other.getName() + " already has queues that match " + ours + ".");
      }
    }
  }

  /** Checks a pull or push link by itself, and returns it with its defaults. */
  static Link link(Link given) {
    require(
        given.getKind() == Link.Kind.PULL || given.getKind() == Link.Kind.PUSH,
        "The kind of the link must be PULL or PUSH. Subscribe creates the links of topics.");

    String queue = Arn.queue(given.getQueue()).map(QueueName::name).orElse(given.getQueue());
    require(
        QUEUE.matcher(queue).matches(), "The local queue must be given by its name or its ARN.");
    Link link =
        given.toBuilder()
            .clearAccount()
            .setQueue(queue)
            .setName(given.getName().isEmpty() ? queue : given.getName())
            .setRemoteQueue(given.getRemoteQueue().isEmpty() ? queue : given.getRemoteQueue())
            .build();
    name("link", link.getName());
    name("remote", link.getRemote());
    require(
        QUEUE.matcher(link.getRemoteQueue()).matches()
            || Arn.queue(link.getRemoteQueue()).isPresent(),
        "The remote queue must be given by its name or its ARN.");
    require(
        Arn.isFifo(link.getQueue()) == Arn.isFifo(link.getRemoteQueue()),
        "Both queues of a link must be FIFO queues, or both standard queues.");
    return link;
  }

  /** Checks that a new link shares its source with no other, and closes no loop. */
  static void amongLinks(Link link, List<Link> others) {
    Map<String, Link> bySource = new HashMap<>();
    others.forEach(other -> bySource.put(source(other), other));
    Link rival = bySource.get(source(link));
    if (rival != null) {
      throw Replies.invalid(
          "Link " + rival.getName() + " already takes the messages of that queue.");
    }
    List<String> path = new ArrayList<>();
    for (Link next = bySource.remove(target(link));
        next != null;
        next = bySource.remove(target(next))) {
      path.add(next.getName());
      require(
          !target(next).equals(source(link)),
          "The link would form a loop with " + String.join(", ", path) + ".");
    }
  }

  private static String source(Link link) {
    return link.getKind() == Link.Kind.PULL ? remoteQueue(link) : localQueue(link);
  }

  private static String target(Link link) {
    return link.getKind() == Link.Kind.PULL ? localQueue(link) : remoteQueue(link);
  }

  private static String localQueue(Link link) {
    return link.getAccount() + ":" + link.getQueue();
  }

  /** A queue that is named once by its name and once by its ARN is left to the marks. */
  private static String remoteQueue(Link link) {
    return link.getRemote() + "/" + link.getRemoteQueue();
  }

  private static void name(String of, String name) {
    require(
        NAME.matcher(name).matches(),
        "The name of a " + of + " has 1 to 80 letters, digits, hyphens, underscores and dots.");
  }

  /** The error for a remote or a link that is not there. */
  static TernException missing(String what, String name) {
    boolean isQuotable = FULL_NAME.matcher(name).matches() || Arn.queue(name).isPresent();
    return new TernException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "There is no " + what + " " + (isQuotable ? name : "of that name") + ".");
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw Replies.invalid(otherwise);
    }
  }
}
