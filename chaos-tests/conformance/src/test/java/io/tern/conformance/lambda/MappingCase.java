package io.tern.conformance.lambda;

import io.tern.conformance.Deployment;
import io.tern.functions.FunctionServer;
import io.tern.functions.Lambda;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import software.amazon.awssdk.services.lambda.model.CreateEventSourceMappingRequest;

/** What a case has: clients of some node, and functions. Its mappings are deleted after it. */
class MappingCase {
  private record Clients(List<Lambda> ofNodes) {}

  final Deployment deployment;
  final Lambda lambda;
  final FunctionServer functions = new FunctionServer();
  private final List<String> mappings = new CopyOnWriteArrayList<>();

  MappingCase(Deployment deployment) {
    this.deployment = deployment;
    this.lambda = anyNode(deployment);
  }

  static Lambda anyNode(Deployment deployment) {
    return deployment
        .once(Clients.class, all -> new Clients(all.endpoints().stream().map(Lambda::at).toList()))
        .ofNodes()
        .get(deployment.endpoints().indexOf(deployment.endpoint()));
  }

  String queue(String... attributesAndValues) {
    return lambda.queue(deployment.newName("source"), attributesAndValues);
  }

  String fifoQueue(String... attributesAndValues) {
    return lambda.queue(deployment.newName("source") + ".fifo", attributesAndValues);
  }

  String stream() {
    return lambda.stream(deployment.newName("source"));
  }

  String map(
      String source,
      FunctionServer.Handler function,
      Consumer<CreateEventSourceMappingRequest.Builder> settings) {
    String uuid = lambda.map(source, functions.define("f" + mappings.size(), function), settings);
    mappings.add(uuid);
    return uuid;
  }

  @AfterEach
  void deleteMappings() {
    mappings.forEach(uuid -> lambda.api().deleteEventSourceMapping(r -> r.uuid(uuid)));
    functions.close();
  }
}
