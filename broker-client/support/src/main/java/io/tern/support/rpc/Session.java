package io.tern.support.rpc;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.StatusRuntimeException;
import io.tern.proto.access.AccessGrpc;
import io.tern.proto.cloudwatch.CloudWatchGrpc;
import io.tern.proto.cluster.ClusterGrpc;
import io.tern.proto.console.ConsoleGrpc;
import io.tern.proto.dynamodb.DynamoDbGrpc;
import io.tern.proto.events.EventsGrpc;
import io.tern.proto.firehose.FirehoseGrpc;
import io.tern.proto.kinesis.KinesisGrpc;
import io.tern.proto.lambda.LambdaGrpc;
import io.tern.proto.links.LinksGrpc;
import io.tern.proto.messaging.GetAccountRequest;
import io.tern.proto.messaging.GetAccountResult;
import io.tern.proto.messaging.MessagingGrpc;
import io.tern.proto.scheduler.SchedulerGrpc;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.proto.trace.TraceGrpc;
import io.tern.proto.webhooks.WebhooksGrpc;
import io.tern.support.CommandFailure;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** One command's conversation with one node. Every request has its deadline. */
public final class Session implements AutoCloseable {
  /** A node ends its own calls sooner. */
  private static final int IN_PROCESS_SECONDS = 60;

  private final Channel channel;
  private final Runnable disconnect;
  private final ChannelCredentials transport;
  private final List<ClientInterceptor> signers;
  private final int timeoutSeconds;
  private Channel forSecrets;
  private String otherAccount = "";

  private Session(
      Channel channel,
      Runnable disconnect,
      ChannelCredentials transport,
      List<ClientInterceptor> signers,
      int timeoutSeconds) {
    this.transport = transport;
    this.signers = signers;
    this.channel = channel;
    this.disconnect = disconnect;
    this.forSecrets = channel;
    this.timeoutSeconds = timeoutSeconds;
  }

  public static Session open(
      List<Endpoint> endpoints,
      ChannelCredentials transport,
      List<ClientInterceptor> signers,
      int timeoutSeconds) {
    Connection connection = Connection.open(endpoints, transport, signers, timeoutSeconds);
    return new Session(
        connection.channel(), connection::close, transport, signers, Math.max(1, timeoutSeconds));
  }

  /** A node's conversation with itself. */
  public static Session inProcess(Channel node) {
    return new Session(
        node, () -> {}, InsecureChannelCredentials.create(), List.of(), IN_PROCESS_SECONDS);
  }

  /**
   * Has the node confirm the account that the signers name. An older node would ignore the name,
   * and change the caller's own resources instead.
   */
  public void confirmAccount() {
    GetAccountResult account = messaging().getAccount(GetAccountRequest.getDefaultInstance());
    if (!account.hasGuest()) {
      throw CommandFailure.refused("this node is too old for --account; upgrade it first");
    }
    otherAccount = account.getGuest() ? account.getAccount() : "";
  }

  /** The ID of the account that the command acts in; empty if that is the caller's own. */
  public String otherAccount() {
    return otherAccount;
  }

  /** Whether a list that spans all accounts shows this one: always, unless another was chosen. */
  public boolean shows(String account) {
    return otherAccount.isEmpty() || otherAccount.equals(account);
  }

  /** Warns there from now on when a secret crosses the network unencrypted. */
  public void warnOfSecrets(PrintWriter errors) {
    Endpoint node = Endpoint.parse(channel.authority());
    if (SecretWarning.isExposed(new InetSocketAddress(node.host(), node.port()), transport)) {
      forSecrets = ClientInterceptors.intercept(channel, new SecretWarning(errors));
    }
  }

  public SqsGrpc.SqsBlockingStub sqs() {
    return sqs(0);
  }

  /** For a request that may wait so many seconds by itself. */
  public SqsGrpc.SqsBlockingStub sqs(int waitSeconds) {
    return SqsGrpc.newBlockingStub(channel)
        .withDeadlineAfter((long) timeoutSeconds + waitSeconds, TimeUnit.SECONDS);
  }

  /** For requests that need not wait for each other. */
  public SqsGrpc.SqsFutureStub sqsAtOnce() {
    return SqsGrpc.newFutureStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public SnsGrpc.SnsBlockingStub sns() {
    return SnsGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For requests that need not wait for each other. */
  public SnsGrpc.SnsFutureStub snsAtOnce() {
    return SnsGrpc.newFutureStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public KinesisGrpc.KinesisBlockingStub kinesis() {
    return KinesisGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public FirehoseGrpc.FirehoseBlockingStub firehose() {
    return FirehoseGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public LambdaGrpc.LambdaBlockingStub lambda() {
    return LambdaGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public SchedulerGrpc.SchedulerBlockingStub scheduler() {
    return SchedulerGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public EventsGrpc.EventsBlockingStub events() {
    return EventsGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public CloudWatchGrpc.CloudWatchBlockingStub cloudWatch() {
    return CloudWatchGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For lease tables, but not their items. */
  public DynamoDbGrpc.DynamoDbBlockingStub tables() {
    return DynamoDbGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public WebhooksGrpc.WebhooksBlockingStub webhooks() {
    return WebhooksGrpc.newBlockingStub(forSecrets)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For what our API has beside SQS and SNS. */
  public MessagingGrpc.MessagingBlockingStub messaging() {
    return MessagingGrpc.newBlockingStub(channel)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For who may do what. */
  public AccessGrpc.AccessBlockingStub access() {
    return AccessGrpc.newBlockingStub(forSecrets)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For remotes and links. */
  public LinksGrpc.LinksBlockingStub links() {
    return LinksGrpc.newBlockingStub(forSecrets)
        .withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For requests that need not wait for each other, and have no secret. */
  public LinksGrpc.LinksFutureStub linksAtOnce() {
    return LinksGrpc.newFutureStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  public ClusterGrpc.ClusterBlockingStub cluster() {
    return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For figures, and looks at messages and topics. */
  public ConsoleGrpc.ConsoleBlockingStub console() {
    return console(0);
  }

  /** For a request that may wait so many seconds by itself. */
  public ConsoleGrpc.ConsoleBlockingStub console(int waitSeconds) {
    return ConsoleGrpc.newBlockingStub(channel)
        .withDeadlineAfter((long) timeoutSeconds + waitSeconds, TimeUnit.SECONDS);
  }

  /** For traces and recordings. */
  public TraceGrpc.TraceBlockingStub trace() {
    return TraceGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
  }

  /** For calls that last as long as they need. */
  public ClusterGrpc.ClusterStub clusterCalls() {
    return ClusterGrpc.newStub(channel);
  }

  /** The same conversation with another node, at the address that the cluster names. */
  public Session with(String address) {
    return open(List.of(Endpoint.parse(address)), transport, signers, timeoutSeconds);
  }

  /**
   * Asks about each of them, several at the same time, and returns the answers in their order; what
   * is gone meanwhile has none.
   */
  public <A, B> List<Optional<B>> each(List<A> subjects, Function<A, ListenableFuture<B>> request) {
    List<Optional<B>> answers = new ArrayList<>(subjects.size());
    ArrayDeque<ListenableFuture<B>> inFlight = new ArrayDeque<>();
    for (A subject : subjects) {
      if (inFlight.size() == RpcLimits.REQUESTS_IN_FLIGHT) {
        answers.add(answer(inFlight.remove()));
      }
      inFlight.add(request.apply(subject));
    }
    while (!inFlight.isEmpty()) {
      answers.add(answer(inFlight.remove()));
    }
    return answers;
  }

  private static <B> Optional<B> answer(ListenableFuture<B> future) {
    try {
      return Optional.of(future.get());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof StatusRuntimeException refusal) {
        if (Failures.isMissing(refusal)) {
          return Optional.empty();
        }
        throw refusal;
      }
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    disconnect.run();
  }
}
