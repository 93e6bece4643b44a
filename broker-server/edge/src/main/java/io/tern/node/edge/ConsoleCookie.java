package io.tern.node.edge;

import io.tern.node.access.AccountChoice;
import io.tern.node.access.ConsoleSessions;
import io.tern.node.access.Identity;
import io.tern.node.access.Origin;
import io.tern.node.config.ConsoleMode;
import io.tern.node.config.Exposure;
import io.tern.node.config.TernConfig;
import io.tern.node.edge.ConsolePages.Services;
import io.tern.proto.console.GetSessionResult;
import io.tern.proto.console.SignInRequest;
import io.tern.protocols.TernException;
import io.tern.protocols.policy.Principal;
import io.tern.state.limits.AccessLimits;
import io.tern.state.limits.ErrorCode;
import io.tern.support.Version;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The browser's side of one {@link ConsoleCall}: whose cookie it brings, and how it gets one. */
final class ConsoleCookie {
  private final HttpServerRequest request;
  private final ConsolePages.Parts node;
  private final @Nullable Services services;
  private final boolean isClosed;
  private final Origin origin;
  private final @Nullable Identity signedIn;

  ConsoleCookie(
      HttpServerRequest request,
      ConsolePages.Parts node,
      @Nullable Services services,
      boolean isClosed) {
    this.request = request;
    this.node = node;
    this.services = services;
    this.isClosed = isClosed;
    this.origin = new RequestOrigin(request, node.config().identity()).origin();
    if (isClosed) {
      RequestOrigin.requireAddress(origin);
    }
    this.signedIn =
        services == null || !isClosed ? null : holder(request, services.signIns(), origin);
  }

  private static @Nullable Identity holder(
      HttpServerRequest request, ConsoleSessions signIns, Origin origin) {
    Cookie cookie = request.getCookie(signIns.cookieName());
    return cookie == null ? null : signIns.holder(cookie.getValue(), origin).orElse(null);
  }

  /** Whether the cluster requires a sign-in that this browser has not made. */
  boolean isAnonymous() {
    return isClosed && signedIn == null;
  }

  ConsoleMode mode() {
    return node.config().listen().console().mode(isClosed);
  }

  /** What answers him; refuses while the node starts or stops. */
  Services services() {
    if (services == null) {
      throw new TernException(
          ErrorCode.SERVICE_UNAVAILABLE, "The node is not ready: " + node.health().get().reason());
    }
    return services;
  }

  /** Who he is; refuses when he has to sign in first. */
  Identity identity() {
    ConsoleSessions signIns = services().signIns();
    if (isAnonymous()) {
      throw new TernException(ErrorCode.MISSING_AUTHENTICATION_TOKEN, "Please sign in.");
    }
    Identity who = signedIn == null ? signIns.anybody(origin) : signedIn;
    String account = BrowserRequestFilter.header(request, AccountChoice.HEADER);
    return account.isEmpty() ? who : signIns.accounts().of(who, account);
  }

  /** The start of queue URLs: the host is the one that he knows, the port is not. */
  String awsUrl() {
    TernConfig config = node.config();
    String name =
        BrowserRequestFilter.nameOf(
            BrowserRequestFilter.authority(BrowserRequestFilter.header(request, "origin")));
    return config.identity().baseUrl().isEmpty()
        ? config.security().tls().scheme() + name + ":" + config.listen().port()
        : config.identity().baseUrl();
  }

  CompletableFuture<GetSessionResult> signIn(SignInRequest given, Executor home) {
    if (!isClosed) {
      return CompletableFuture.completedFuture(session());
    }
    String page = BrowserRequestFilter.header(request, "origin");
    if (!page.startsWith("https:") && !Exposure.isLocalUrl(page)) {
      throw new TernException(
          ErrorCode.ACCESS_DENIED,
          "Signing in needs HTTPS or localhost. Set --tls-admin, or use a proxy with TLS or a tunnel.");
    }
    ConsoleSessions signIns = services().signIns();
    return signIns
        .signIn(given.getAccessKey(), given.getSecret(), origin, home)
        .thenApply(ticket -> {
          setCookie(ticket, AccessLimits.LONGEST_SESSION_SECONDS);
          return sessionOf(signIns.holder(ticket, origin).orElse(null));
        });
  }

  GetSessionResult signOut() {
    setCookie("", 0);
    return sessionOf(null);
  }

  GetSessionResult session() {
    return sessionOf(signedIn);
  }

  private GetSessionResult sessionOf(@Nullable Identity who) {
    TernConfig config = node.config();
    GetSessionResult.Builder session =
        GetSessionResult.newBuilder()
            .setMode(mode().optionValue())
            .setClosed(isClosed)
            .setClusterName(config.listen().console().clusterName())
            .setReady(services != null)
            .setReason(node.health().get().reason());
    if (who != null || !isClosed) {
      session
          .setAccount(who == null ? config.identity().account() : who.account())
          .setRegion(config.identity().region())
          .setNode(config.nodeId())
          .setVersion(Version.NUMBER)
          .setLacksMailServer(config.delivery().mail() == null)
          .setAwsUrl(awsUrl());
    }
    if (who != null) {
      session
          .setSignedIn(true)
          .setName(who.principal() instanceof Principal.User user ? user.name() : who.accessKey());
    }
    return session.build();
  }

  /** Without a path the browser takes that of the call, with whatever a proxy puts before it. */
  private void setCookie(String ticket, int seconds) {
    request
        .response()
        .addCookie(
            Cookie.cookie(services().signIns().cookieName(), ticket)
                .setMaxAge(seconds)
                .setHttpOnly(true)
                .setSameSite(CookieSameSite.STRICT)
                .setSecure(BrowserRequestFilter.header(request, "origin").startsWith("https:")));
  }
}
