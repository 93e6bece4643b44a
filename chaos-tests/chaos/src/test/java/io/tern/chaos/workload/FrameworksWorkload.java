package io.tern.chaos.workload;

import io.awspring.cloud.sqs.listener.SqsMessageListenerContainer;
import io.tern.chaos.Concurrently;
import io.tern.chaos.history.Answer;
import io.tern.chaos.history.Call;
import io.tern.clients.ClientProcess;
import io.tern.setup.Programs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.messaging.Message;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;

/**
 * Spring Cloud AWS, Celery and sqs-consumer consume with their default settings. Each takes one
 * address, that of the first node, which the soak never restarts.
 */
final class FrameworksWorkload implements LoadedWorkload {
  private static final int DEFAULT_VISIBILITY_SECONDS = 30;

  private final WorkloadContext context;
  private final Load load;
  private final ConnectorLoad connectors;
  private final URI endpoint;
  private final SqsAsyncClient sqs;
  private final List<SqsMessageListenerContainer<String>> containers = new ArrayList<>();
  private final List<ClientProcess> scripts = new ArrayList<>();
  private final Set<String> arrived = ConcurrentHashMap.newKeySet();

  FrameworksWorkload(WorkloadContext context) {
    this.context = context;
    this.load = new Load("frameworks", context);
    this.connectors = new ConnectorLoad(load, context);
    this.endpoint = context.addresses().getFirst();
    this.sqs = context.clients().sqsAsync(endpoint);
  }

  @Override
  public Load load() {
    return load;
  }

  @Override
  public void prepare() {
    spring(queue(load.standardQueue("spring")));
    spring(queue(load.fifoQueue("spring")));
    sqsConsumer(queue(load.standardQueue("node")));
    celery(queue(load.standardQueue("celery")));
  }

  private LoadQueue queue(QueuePlan plan) {
    return load.queue(plan.visibility(DEFAULT_VISIBILITY_SECONDS));
  }

  private void spring(LoadQueue queue) {
    containers.add(
        SqsMessageListenerContainer.<String>builder()
            .sqsAsyncClient(sqs)
            .queueNames(queue.name())
            .messageListener((Message<String> message) -> handled(queue, message.getPayload()))
            .build());
    containers.getLast().start();
    connectors.submitTo(queue);
  }

  private void sqsConsumer(LoadQueue queue) {
    script("node", "node", "javascript/consumer_soak.js", endpoint.toString(), queue.url())
        .onEachLine(body -> handled(queue, body));
    connectors.submitTo(queue);
  }

  private void celery(LoadQueue queue) {
    celeryScript("work", queue).onEachLine(body -> handled(queue, body));
    ClientProcess sender = celeryScript("send", queue);
    connectors.submitter(queue.name(), false, (submit, _) -> sendTask(sender, submit.body()));
  }

  private static Answer sendTask(ClientProcess sender, String text) {
    try {
      sender.say(text);
      String answer = sender.line();
      if (!answer.equals("sent")) {
        throw SdkClientException.create(answer);
      }
      return new Answer.Nothing();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private ClientProcess celeryScript(String role, LoadQueue queue) {
    return script(
        "celery-" + role,
        Programs.python(),
        "python/celery_soak.py",
        role,
        endpoint.toString(),
        queue.name());
  }

  private ClientProcess script(String name, String... command) {
    Map<String, String> environment = new HashMap<>(context.clients().environment(List.of()));
    String authority = environment.getOrDefault("TERN_CA", "");
    if (!authority.isEmpty()) {
      environment.put("AWS_CA_BUNDLE", authority);
      environment.put("NODE_EXTRA_CA_CERTS", authority);
    }
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    environment.put("no_proxy", "*");
    scripts.add(ClientProcess.start("soak-" + name, List.of(command), environment));
    return scripts.getLast();
  }

  private void handled(LoadQueue queue, String body) {
    connectors.record(new Call.Invoke(queue.name(), List.of(body), List.of(body)));
    arrived.add(body);
  }

  @Override
  public void drain() {
    try (sqs) {
      // sqs-consumer takes one message at a time, and can be minutes behind.
      for (int before = -1; before < arrived.size(); ) {
        before = arrived.size();
        connectors.repeat(() -> connectors.areAllAmong(arrived));
      }
      Concurrently.forEach(containers, SqsMessageListenerContainer::stop);
      for (ClientProcess script : scripts) {
        script.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      load.close();
    }
  }
}
