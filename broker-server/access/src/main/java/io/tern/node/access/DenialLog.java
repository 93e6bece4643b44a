package io.tern.node.access;

import io.tern.node.config.WallClock;
import io.tern.proto.console.DeniedRequest;
import io.tern.protocols.ClaimedOperation;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Question;
import io.tern.protocols.policy.Verdict;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the audit log who is refused, and in a cluster that only logs, who would be. The command
 * {@code tern access suggest} reads these lines. The same is told once in a while, however often it
 * happens.
 */
public final class DenialLog {
  private static final Logger LOG = LoggerFactory.getLogger("audit");
  private static final Pattern NO_WORD = Pattern.compile("[\\p{Cntrl}\\s]");

  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  /** The length of the key IDs that the cluster generates. */
  private static final int KEY_ID_CHARACTERS = 20;

  private record Told(long nanos, long untold) {}

  private final WallClock clock;
  private final RecentDenials denials = new RecentDenials();
  private volatile AuditEvent.Types types = AuditEvent.Types.NONE;

  /** When each was told, the oldest first. */
  private final Map<String, Told> told = new LinkedHashMap<>();

  /** Nothing was told yet. */
  public DenialLog(WallClock clock) {
    this.clock = clock;
  }

  /** Called once the services exist. */
  public void typesFrom(AuditEvent.Types declared) {
    types = declared;
  }

  /**
   * Credentials did not prove who calls.
   *
   * @param operation asked only if a line is written: it may have to read the whole request
   */
  void unproven(
      String key,
      Origin origin,
      TernException refusal,
      boolean refused,
      Supplier<ClaimedOperation> operation) {
    logUnproven(
        key,
        origin,
        refusal,
        refused,
        () -> new AuthenticationFailedEvent(word(key), origin, refusal.code(), operation.get()));
  }

  /** Somebody gave the console a wrong key or secret. */
  void signInFailed(String key, Origin origin, TernException refusal) {
    logUnproven(
        key,
        origin,
        refusal,
        true,
        () -> AccessEvents.signInFailed(word(key), origin, refusal.code()));
  }

  private void logUnproven(
      String key,
      Origin origin,
      TernException refusal,
      boolean refused,
      Supplier<AuditEvent> event) {
    String address = word(origin.address());
    remember(
        DeniedRequest.newBuilder()
            .setAccessKey(mayBeASecret(key, refusal) ? "" : word(key))
            .setAddress(address)
            .setReason(refusal.code().queryCode())
            .setEnforced(refused));
    long count = count(word(key) + " " + address + " " + refusal.code(), refused);
    if (count > 0) {
      LOG.info(
          "access={} key={} address={} reason={} count={}",
          outcome(refused),
          word(key),
          address,
          refusal.code().queryCode(),
          count,
          event.get());
    }
  }

  void denied(Identity who, Question question, Verdict verdict, boolean refused) {
    String caller = word(question.principal().arn());
    String resource = word(question.resource());
    remember(
        denial(question, verdict, refused)
            .setAccessKey(word(who.accessKey()))
            .setAddress(word(who.origin().address())));
    long count =
        count(
            caller + " " + who.isAuthenticated() + " " + question.action() + " " + resource,
            refused);
    if (count > 0) {
      LOG.info(
          "access={} caller={} key={} address={} action={} resource={} reason={} authenticated={} count={} decidedBy={}",
          outcome(refused),
          caller,
          word(who.accessKey()),
          word(who.origin().address()),
          question.action(),
          resource,
          verdict.reason(),
          who.isAuthenticated(),
          count,
          line(verdict.cause()),
          new AccessDeniedEvent(who, question, verdict, types));
    }
  }

  /** A queue's policy does not let a topic deliver. */
  void undelivered(Question question, Verdict verdict, boolean refused) {
    String topic = String.join("", question.facts().apply("aws:sourcearn"));
    remember(denial(question, verdict, refused).setPrincipal(word(topic)));
    if (count(topic + " " + question.resource(), refused) > 0) {
      LOG.info(
          "access={} caller={} source={} action={} resource={} reason={} decidedBy={}",
          outcome(refused),
          question.principal().arn(),
          topic,
          question.action(),
          question.resource(),
          verdict.reason(),
          line(verdict.cause()),
          AccessEvents.undelivered(topic, question, verdict));
    }
  }

  /** The key that may do everything is in use. */
  void owner(KnownKey key, Origin origin) {
    String address = word(origin.address());
    if (count(key.id() + " " + address, false) > 0) {
      LOG.info(
          "access={} key={} address={} tls={}",
          "owner",
          key.id(),
          address,
          origin.isSecure(),
          AccessEvents.ownerKeyUsed(key, origin));
    }
  }

  /** Somebody has signed in to the console. */
  void signedIn(Identity who) {
    LOG.info(
        "access={} caller={} key={} address={}",
        "signed-in",
        word(who.principal().arn()),
        word(who.accessKey()),
        word(who.origin().address()),
        AccessEvents.signedIn(who));
  }

  private static DeniedRequest.Builder denial(Question question, Verdict verdict, boolean refused) {
    return DeniedRequest.newBuilder()
        .setPrincipal(word(question.principal().arn()))
        .setAction(question.action())
        .setResource(word(question.resource()))
        .setReason(cut(verdict.cause()))
        .setEnforced(refused);
  }

  /**
   * Somebody may have swapped the key and its secret, and more people see the console than the log.
   */
  private static boolean mayBeASecret(String key, TernException refusal) {
    return refusal.code() == ErrorCode.INVALID_CLIENT_TOKEN_ID && key.length() > KEY_ID_CHARACTERS;
  }

  private void remember(DeniedRequest.Builder request) {
    denials.add(request.build(), clock.wallMillis());
  }

  /** The requests that were denied last, or that would have been. */
  List<DeniedRequest> denials() {
    return denials.all();
  }

  private static String outcome(boolean refused) {
    return refused ? "refused" : "would-refuse";
  }

  /** Names come from callers: nobody may write lines or fields of his own here. */
  static String word(String text) {
    return NO_WORD.matcher(cut(text)).replaceAll("?");
  }

  /** The same for a sentence at the end of a line. */
  static String line(String text) {
    return CONTROL.matcher(cut(text)).replaceAll("?");
  }

  static String cut(String text) {
    return text.substring(0, Math.min(text.length(), AccessLimits.TOLD_CHARACTERS));
  }

  /** How often it happened since it was told last; 0 while it is not to be told again. */
  private long count(String what, boolean refused) {
    long pause =
        refused ? AccessLimits.REFUSAL_PAUSE_MILLIS : AccessLimits.WOULD_REFUSE_PAUSE_MILLIS;
    long now = clock.monotonicNanos();
    synchronized (told) {
      Told last = told.get(what);
      if (last != null && now - last.nanos() < TimeUnit.MILLISECONDS.toNanos(pause)) {
        told.put(what, new Told(last.nanos(), last.untold() + 1));
        return 0;
      }
      told.remove(what);
      told.put(what, new Told(now, 0));
      if (told.size() > AccessLimits.TOLD_REFUSALS) {
        told.remove(told.keySet().iterator().next());
      }
      return last == null ? 1 : last.untold() + 1;
    }
  }
}
