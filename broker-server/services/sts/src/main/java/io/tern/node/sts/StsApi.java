package io.tern.node.sts;

import io.tern.node.access.AccessDirectory;
import io.tern.node.access.AccessMode;
import io.tern.node.access.AccessNames;
import io.tern.node.access.KeySessions;
import io.tern.node.access.RoleSession;
import io.tern.node.access.SessionClaims;
import io.tern.node.access.SessionSources;
import io.tern.node.access.SessionTokens;
import io.tern.node.access.WebIdentities;
import io.tern.node.access.WebToken;
import io.tern.node.api.Caller;
import io.tern.node.api.OperationHandlers;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.WallClock;
import io.tern.proto.sts.AssumeRoleRequest;
import io.tern.proto.sts.AssumeRoleResult;
import io.tern.proto.sts.AssumeRoleWithWebIdentityRequest;
import io.tern.proto.sts.AssumeRoleWithWebIdentityResult;
import io.tern.proto.sts.AssumedRoleUser;
import io.tern.proto.sts.Credentials;
import io.tern.proto.sts.GetCallerIdentityRequest;
import io.tern.proto.sts.GetCallerIdentityResult;
import io.tern.proto.sts.GetSessionTokenRequest;
import io.tern.proto.sts.GetSessionTokenResult;
import io.tern.proto.sts.StsGrpc;
import io.tern.protocols.Needs;
import io.tern.protocols.OperationTable;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Principal;
import io.tern.state.Bytes;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * The operations of STS that tools and SDKs call by themselves before they speak to SQS or SNS. Who
 * may take a role says its trust policy; in an open cluster everybody may take any.
 */
public final class StsApi {
  private static final Pattern SESSION_NAME = Pattern.compile("[\\w+=,.@-]*");
  private static final String KEY_LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
  private static final int KEY_CHARACTERS = 16;
  private static final Needs ASSUMING = Needs.of(StsGrpc.getAssumeRoleMethod());

  private final SessionTokens tokens;
  private final AccessDirectory directory;
  private final WebIdentities identities;
  private final RequestAuthorizer authorizer;
  private final WallClock clock;
  private final SecureRandom random;

  private StsApi(
      SessionTokens tokens,
      AccessDirectory directory,
      WebIdentities identities,
      RequestAuthorizer authorizer,
      WallClock clock,
      SecureRandom random) {
    this.tokens = tokens;
    this.directory = directory;
    this.identities = identities;
    this.authorizer = authorizer;
    this.clock = clock;
    this.random = random;
  }

  /**
   * The table of operations.
   *
   * @param sealingKey the cluster's: what one node gave out, every other knows
   */
  public static OperationHandlers table(
      Bytes sealingKey,
      AccessDirectory directory,
      WebIdentities identities,
      RequestAuthorizer authorizer,
      WallClock clock) {
    StsApi api =
        new StsApi(
            new SessionTokens(sealingKey, directory.keyring()),
            directory,
            identities,
            authorizer,
            clock,
            new SecureRandom());
    OperationHandlers table = new OperationHandlers(OperationTable.STS);
    table.add("AssumeRole", AssumeRoleRequest.class, api::assumeRole);
    table.add(
        "AssumeRoleWithWebIdentity",
        AssumeRoleWithWebIdentityRequest.class,
        api::assumeRoleWithWebIdentity);
    table.add("GetCallerIdentity", GetCallerIdentityRequest.class, api::getCallerIdentity);
    table.add("GetSessionToken", GetSessionTokenRequest.class, api::getSessionToken);
    return table;
  }

  CompletableFuture<GetCallerIdentityResult> getCallerIdentity(
      Caller caller, GetCallerIdentityRequest request) {
    requireSigned(caller);
    Principal principal = caller.identity().principal();
    return CompletableFuture.completedFuture(
        GetCallerIdentityResult.newBuilder()
            .setArn(principal.arn())
            .setUserId(principal.userId())
            .setAccount(caller.account())
            .build());
  }

  CompletableFuture<GetSessionTokenResult> getSessionToken(
      Caller caller, GetSessionTokenRequest request) {
    requireSigned(caller);
    int seconds =
        request.hasDurationSeconds()
            ? checked(request.getDurationSeconds(), AccessLimits.KEY_SESSION_SECONDS)
            : AccessLimits.LONGEST_SESSION_SECONDS;
    // Without authentication every caller appears as the root user, and any MFA code passes.
    if (directory.mode() == AccessMode.CLOSED) {
      if (request.hasSerialNumber() || request.hasTokenCode()) {
        throw new TernException(
            ErrorCode.ACCESS_DENIED,
            "MultiFactorAuthentication failed, unable to validate MFA code. Tern has no MFA devices.");
      }
      if (caller.identity().principal() instanceof Principal.Root) {
        seconds = Math.min(seconds, AccessLimits.USUAL_SESSION_SECONDS);
      }
    }
    String key = temporaryKey();
    long now = clock.wallMillis() / 1_000;
    KeySessions.Issued issued =
        KeySessions.issue(caller.identity(), key, now, now + seconds, tokens, directory);
    return CompletableFuture.completedFuture(
        GetSessionTokenResult.newBuilder()
            .setCredentials(credentials(key, issued.secret(), issued.token(), now + seconds))
            .build());
  }

  CompletableFuture<AssumeRoleResult> assumeRole(Caller caller, AssumeRoleRequest request) {
    requireSigned(caller);
    RoleSession session =
        SessionSources.ofCaller(
            session(request.hasRoleArn(), request.getRoleArn(), request.getRoleSessionName()),
            caller.identity(),
            directory);
    AssumeRoleResult.Builder result = AssumeRoleResult.newBuilder();
    if (request.hasSourceIdentity()) {
      checkName("sourceIdentity", request.getSourceIdentity());
      result.setSourceIdentity(request.getSourceIdentity());
    }
    int seconds = seconds(request.hasDurationSeconds(), request.getDurationSeconds());
    checkLongest(session, seconds);
    if (caller.identity().principal() instanceof Principal.Session
        && seconds > AccessLimits.CHAINED_SESSION_SECONDS) {
      throw new TernException(
          ErrorCode.VALIDATION_ERROR,
          "The requested DurationSeconds exceeds the 1 hour session limit for roles assumed by role"
              + " chaining");
    }
    SessionTerms terms =
        new SessionTerms(
            seconds,
            request.getSourceIdentity(),
            request.getPolicy(),
            request.getPolicyArnsList(),
            request.getTagsCount() > 0);
    return CompletableFuture.completedFuture(
        result
            .setAssumedRoleUser(user(session))
            .setCredentials(
                credentials(
                    session, terms, authorizer.wouldTrust(ASSUMING, caller, request, session)))
            .build());
  }

  CompletableFuture<AssumeRoleWithWebIdentityResult> assumeRoleWithWebIdentity(
      Caller caller, AssumeRoleWithWebIdentityRequest request) {
    RoleSession named =
        session(request.hasRoleArn(), request.getRoleArn(), request.getRoleSessionName());
    int seconds = seconds(request.hasDurationSeconds(), request.getDurationSeconds());
    if (!request.hasWebIdentityToken()) {
      throw invalid("null", "webIdentityToken", "Member must not be null");
    }
    if (request.getWebIdentityToken().length() > AccessLimits.WEB_TOKEN_CHARACTERS) {
      throw invalid(
          "'...'",
          "webIdentityToken",
          "Member must have length less than or equal to " + AccessLimits.WEB_TOKEN_CHARACTERS);
    }
    WebToken token = WebToken.read(request.getWebIdentityToken());
    RoleSession session = SessionSources.ofToken(named, token, directory);
    SessionTerms terms =
        new SessionTerms(seconds, "", request.getPolicy(), request.getPolicyArnsList(), false);
    return caller
        .bringHome(identities.prove(caller.identity(), token, session))
        .thenApply(isTrusted -> {
          // Not earlier, or strangers would learn which roles exist.
          checkLongest(session, seconds);
          return AssumeRoleWithWebIdentityResult.newBuilder()
              .setSubjectFromWebIdentityToken(token.subject())
              .setAudience(token.audience())
              .setProvider(token.issuer())
              .setAssumedRoleUser(user(session))
              .setCredentials(credentials(session, terms, isTrusted))
              .build();
        });
  }

  /** A role that is declared says how long it may be taken; an open cluster needs no roles. */
  private void checkLongest(RoleSession session, int seconds) {
    int longest =
        directory
            .roleAttributes(session.account(), session.role())
            .map(said -> Integer.parseInt(said.getOrDefault(AccessNames.LONGEST, "0")))
            .map(said -> said == 0 ? AccessLimits.USUAL_SESSION_SECONDS : said)
            .orElse(AccessLimits.LONGEST_SESSION_SECONDS);
    if (seconds > longest) {
      throw new TernException(
          ErrorCode.VALIDATION_ERROR,
          "The requested DurationSeconds exceeds the MaxSessionDuration set for this role.");
    }
  }

  private static void requireSigned(Caller caller) {
    if (!caller.signed()) {
      throw new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN);
    }
  }

  private static RoleSession session(boolean hasRole, String roleArn, String name) {
    if (!hasRole) {
      throw invalid("null", "roleArn", "Member must not be null");
    }
    checkName("roleSessionName", name);
    return RoleSession.of(roleArn, name)
        .orElseThrow(() -> new TernException(ErrorCode.VALIDATION_ERROR, roleArn + " is invalid"));
  }

  private static void checkName(String member, String name) {
    if (!SESSION_NAME.matcher(name).matches()) {
      throw invalid(
          quoted(name), member, "Member must satisfy regular expression pattern: [\\w+=,.@-]*");
    }
    if (name.length() < 2 || name.length() > AccessLimits.SESSION_NAME_CHARACTERS) {
      throw invalid(
          quoted(name),
          member,
          name.length() < 2
              ? "Member must have length greater than or equal to 2"
              : "Member must have length less than or equal to "
                  + AccessLimits.SESSION_NAME_CHARACTERS);
    }
  }

  private static int seconds(boolean given, int seconds) {
    return given
        ? checked(seconds, AccessLimits.LONGEST_SESSION_SECONDS)
        : AccessLimits.USUAL_SESSION_SECONDS;
  }

  private static int checked(int seconds, int longestSeconds) {
    if (seconds < AccessLimits.SHORTEST_SESSION_SECONDS) {
      throw invalid(
          quoted(Integer.toString(seconds)),
          "durationSeconds",
          "Member must have value greater than or equal to "
              + AccessLimits.SHORTEST_SESSION_SECONDS);
    }
    if (seconds > longestSeconds) {
      throw invalid(
          quoted(Integer.toString(seconds)),
          "durationSeconds",
          "Member must have value less than or equal to " + longestSeconds);
    }
    return seconds;
  }

  private static AssumedRoleUser user(RoleSession session) {
    Principal.Session principal = session.principal();
    return AssumedRoleUser.newBuilder()
        .setArn(principal.arn())
        .setAssumedRoleId(principal.userId())
        .build();
  }

  private Credentials credentials(RoleSession session, SessionTerms terms, boolean isTrusted) {
    String key = temporaryKey();
    long now = clock.wallMillis() / 1_000;
    String token = tokens.make(claims(session, key, now, terms, isTrusted));
    return credentials(key, tokens.secret(key, token), token, now + terms.seconds());
  }

  private static Credentials credentials(
      String key, String secret, String token, long endsSeconds) {
    return Credentials.newBuilder()
        .setAccessKeyId(key)
        .setSecretAccessKey(secret)
        .setSessionToken(token)
        .setExpiration(Instant.ofEpochSecond(endsSeconds).toString())
        .build();
  }

  private String temporaryKey() {
    StringBuilder key = new StringBuilder("TERS");
    for (int i = 0; i < KEY_CHARACTERS; i++) {
      key.append(KEY_LETTERS.charAt(random.nextInt(KEY_LETTERS.length())));
    }
    return key.toString();
  }

  /**
   * What only an open cluster gives out says who one is, and opens nothing after it has been
   * closed.
   */
  private SessionClaims claims(
      RoleSession session, String key, long now, SessionTerms terms, boolean isTrusted) {
    if (isTrusted) {
      try {
        return terms.claims(session, key, now, directory);
      } catch (TernException refusal) {
        if (directory.mode() == AccessMode.CLOSED) {
          throw refusal;
        }
      }
    }
    return new SessionClaims(
        session, "", now, now + terms.seconds(), terms.sourceIdentity(), "", List.of());
  }

  private static String quoted(String value) {
    return "'" + value + "'";
  }

  private static TernException invalid(String value, String member, String constraint) {
    return new TernException(
        ErrorCode.VALIDATION_ERROR,
        "1 validation error detected: Value "
            + value
            + " at '"
            + member
            + "' failed to satisfy constraint: "
            + constraint);
  }
}
