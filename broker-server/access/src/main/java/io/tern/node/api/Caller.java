package io.tern.node.api;

import io.tern.node.access.Identity;
import io.tern.node.access.ServiceIdentities;
import io.tern.node.tracing.RequestTrace;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Who asks, and what of the request's surroundings the operations need.
 *
 * @param identity who he is
 * @param baseUrl the start of queue URLs as this caller can reach them
 * @param traceHeader the request's X-Amzn-Trace-Id
 * @param trace the request as a trace shows it
 * @param userAgentAcceptsHtml whether a browser asks: somebody has clicked on a link
 * @param home where everything after an asynchronous step runs; never the apply thread
 * @param gone completed when the caller's connection ends, or the answer has been sent
 */
public record Caller(
    Identity identity,
    String baseUrl,
    @Nullable String traceHeader,
    RequestTrace trace,
    boolean userAgentAcceptsHtml,
    Executor home,
    CompletableFuture<Void> gone) {

  /** One of the node's services; see {@link ServiceIdentities}. */
  public static Caller ofService(String name, String account, String region) {
    return inside(ServiceIdentities.of(name, account, region));
  }

  /** A caller without a connection. */
  public static Caller inside(Identity identity) {
    return new Caller(
        identity,
        "",
        null,
        RequestTrace.NONE,
        false,
        Thread::startVirtualThread,
        new CompletableFuture<>());
  }

  /** What receivers see as the sender of a message. */
  public String senderId() {
    return identity.senderId();
  }

  /** The account that owns what he makes. */
  public String account() {
    return identity.account();
  }

  /** The region that he works in. */
  public String region() {
    return identity.region();
  }

  /** Whether he came with credentials. */
  public boolean signed() {
    return identity.signed();
  }

  /** The same caller with another request. */
  public Caller with(RequestTrace other) {
    return other.equals(trace)
        ? this
        : new Caller(identity, baseUrl, traceHeader, other, userAgentAcceptsHtml, home, gone);
  }

  Caller actingIn(String account) {
    return new Caller(
        identity.actingIn(account), baseUrl, traceHeader, trace, userAgentAcceptsHtml, home, gone);
  }

  /** The same caller, whose request goes on elsewhere. */
  Caller at(Executor other) {
    return new Caller(identity, baseUrl, traceHeader, trace, userAgentAcceptsHtml, other, gone);
  }

  /** The same result or failure, continued on the caller's own executor. */
  public <T> CompletableFuture<T> bringHome(CompletableFuture<T> far) {
    // What only applies to a value would let failures through on the thread that had them.
    return far.isDone() ? far : far.whenCompleteAsync((value, failure) -> {}, home);
  }
}
