package io.tern.node.config;

import io.tern.protocols.policy.Cidr;
import io.tern.state.limits.DeliveryLimits;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How notifications leave the cluster. A gateway that is null is not configured: deliveries by its
 * protocol wait.
 *
 * @param allowed ranges that endpoints may be in although they are private, loopback or the like
 * @param authorities a PEM file of certificates to trust besides the machine's
 */
public record DeliveryConfig(
    List<Cidr> allowed,
    @Nullable Path authorities,
    @Nullable Mail mail,
    @Nullable Functions functions,
    @Nullable Gateway textMessages,
    @Nullable Gateway push,
    Firehose firehose,
    Ceilings ceilings,
    PushConfig providers,
    @Nullable ProxyConfig proxy) {

  /** Without a store and schemas for delivery streams. */
  public DeliveryConfig(
      List<Cidr> allowed,
      @Nullable Path authorities,
      @Nullable Mail mail,
      @Nullable Functions functions,
      @Nullable Gateway textMessages,
      @Nullable Gateway push) {
    this(
        allowed,
        authorities,
        mail,
        functions,
        textMessages,
        push,
        new Firehose(null, null),
        Ceilings.DEFAULT,
        PushConfig.OFF,
        null);
  }

  /** Only http and https endpoints on public addresses. */
  public static final DeliveryConfig PUBLIC_WEB =
      new DeliveryConfig(List.of(), null, null, null, null, null);

  /**
   * The most that a node does at once for one destination.
   *
   * @param calls to a URL, a function, a platform application or the SMS gateway
   */
  public record Ceilings(int calls, int mailConnections) {
    public static final Ceilings DEFAULT =
        new Ceilings(DeliveryLimits.DESTINATION_CALLS, DeliveryLimits.MAIL_CONNECTIONS);
  }

  /** How a connection to the mail server is protected. */
  public enum MailSecurity {
    NONE,
    STARTTLS,
    TLS
  }

  /**
   * Where mail is submitted.
   *
   * @param user empty to send without authentication
   * @param from the address mail comes from
   */
  public record Mail(
      String host, int port, MailSecurity security, String user, String password, String from) {
    /** The password is nobody's business in a log. */
    @Override
    public String toString() {
      return "Mail[" + host + ":" + port + ", " + security + ", from " + from + "]";
    }
  }

  /**
   * Where functions are invoked.
   *
   * @param url the base of the Invoke API, or with {@code {function}} in it the whole URL
   * @param credentials to sign with, or null
   */
  public record Functions(String url, @Nullable CredentialsSource credentials) {}

  /**
   * Something that takes text messages or push notifications over HTTP. URL, headers and body may
   * hold placeholders such as {@code {to}}.
   *
   * @param headers each as {@code Name: value}
   * @param optedOut is found in an answer that says that the recipient wants no messages
   */
  public record Gateway(
      String url, String method, List<String> headers, String body, @Nullable Pattern optedOut) {

    public Gateway(String url, String method, List<String> headers, String body) {
      this(url, method, headers, body, null);
    }

    /** Headers and URL may hold keys. */
    @Override
    public String toString() {
      return "Gateway[" + method + " " + URI.create(url.replaceAll("[{}]", "")).getHost() + "]";
    }
  }

  /**
   * What the destinations of delivery streams may use.
   *
   * @param schemas the file of the tables for format conversion
   */
  public record Firehose(@Nullable Store store, @Nullable Path schemas) {}

  /**
   * The S3-compatible server that has the buckets of delivery streams.
   *
   * @param buckets those that callers may name; a star at the end stands for any characters
   */
  public record Store(String url, List<String> buckets, CredentialsSource credentials) {
    public boolean allows(String bucket) {
      return buckets.stream()
          .anyMatch(name ->
              name.endsWith("*")
                  ? bucket.startsWith(name.substring(0, name.length() - 1))
                  : bucket.equals(name));
    }
  }

  /**
   * A key of an AWS account, or of something that speaks like one.
   *
   * @param sessionToken of a temporary key; empty for others
   */
  public record Credentials(String accessKey, String secretKey, String region, String sessionToken)
      implements CredentialsSource {
    /** A lasting key. */
    public Credentials(String accessKey, String secretKey, String region) {
      this(accessKey, secretKey, region, "");
    }

    @Override
    public Credentials current() {
      return this;
    }

    @Override
    public CompletableFuture<Credentials> currentAsync() {
      return CompletableFuture.completedFuture(this);
    }

    /** The same for what is in another region; nothing changes for none. */
    public Credentials in(String other) {
      return other.isEmpty() || other.equals(region)
          ? this
          : new Credentials(accessKey, secretKey, other, sessionToken);
    }

    /** The secret stays one. */
    @Override
    public String toString() {
      return "Credentials[" + accessKey + ", " + region + "]";
    }
  }
}
