package io.tern.node.mappings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.node.api.Caller;
import io.tern.node.service.Definition;
import io.tern.node.service.Definitions;
import io.tern.node.service.NodeContext;
import io.tern.proto.mappings.MappingDefinition;
import io.tern.protocols.TernException;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ResourceKey;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The definitions of mappings. They are found by ARN, because their keys are not their UUIDs. */
public final class MappingDirectory extends Definitions<Mapping> {
  private static final int SERVICE = StreamMappings.STORAGE.number();

  public MappingDirectory(NodeContext node) {
    super(
        node,
        new Storage(
            ServiceDefinitions.prefix(SERVICE),
            "this mapping",
            new Quota(
                MappingLimits.MAPPINGS,
                true,
                LambdaError.INVALID_PARAMETER,
                "A cluster can have at most %d event source mappings.")),
        MappingDirectory::parse);
  }

  /** The mappings of the caller's account and region, by UUID. */
  @Override
  public List<Mapping> list(Caller caller) {
    String prefix = arn(caller, "");
    return byArn().subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
        .map(Stored::definition)
        .toList();
  }

  /** The ARN that the UUID means for this caller. */
  public static String arn(Caller caller, String uuid) {
    return Mapping.TYPE.arn(caller.region(), caller.account(), uuid);
  }

  /** The mapping as far as the mirror knows it, which may be a moment behind. */
  public Optional<Mapping> known(String arn) {
    return Optional.ofNullable(byArn().get(arn)).map(Stored::definition);
  }

  /** The mapping with every change that was acknowledged before now. */
  public CompletableFuture<Mapping> fresh(Caller caller, String arn) {
    return upToDate(caller.home()).thenApply(_ -> existing(arn).definition());
  }

  public CompletableFuture<Mapping> create(Caller caller, Mapping mapping) {
    return decide(
        caller,
        () -> {
          // In this order: a twin that arrives in between either takes the key or is seen.
          ResourceKey key = freeKey(mapping);
          refuseTwin(caller, mapping);
          return creation(key, mapping);
        });
  }

  /**
   * The key follows from source and function, so the catalogue accepts only one of two equal
   * mappings that are created at once, as by the nodes of a cluster with a definitions file. A
   * mapping keeps its key when it gets another function.
   */
  private ResourceKey freeKey(Mapping mapping) {
    for (int taken = 0; ; taken++) {
      String pair = mapping.sourceArn() + " " + mapping.function() + " " + taken;
      String name = UUID.nameUUIDFromBytes(pair.getBytes(UTF_8)).toString();
      ResourceKey key = ServiceDefinitions.key(SERVICE, mapping.region(), mapping.account(), name);
      if (stored(key).filter(other -> !isTwin(other.definition(), mapping)).isEmpty()) {
        return key;
      }
    }
  }

  private static boolean isTwin(Mapping one, Mapping other) {
    return one.id() != other.id()
        && one.sourceArn().equals(other.sourceArn())
        && one.function().equals(other.function());
  }

  private void refuseTwin(Caller caller, Mapping mapping) {
    for (Mapping other : list(caller)) {
      if (isTwin(other, mapping)) {
        String pair =
            mapping.queue().isPresent()
                ? "An event source mapping with SQS arn (\" %s \") and function (\" %s \")"
                : "The event source arn (\" %s \") and function (\" %s \") provided mapping";
        throw LambdaError.CONFLICT.with(
            pair.formatted(
                    mapping.sourceArn(), mapping.function().replaceFirst("^arn:.*:function:", ""))
                + " already exists. Please update or delete the existing mapping with UUID "
                + other.uuid());
      }
    }
  }

  /**
   * Changes a mapping, and returns it as it is then.
   *
   * @param change throws to refuse; runs again if another change comes between
   */
  public CompletableFuture<Mapping> edit(
      Caller caller, String arn, Consumer<MappingDefinition.Builder> change) {
    return decide(
        caller,
        () -> {
          Stored<Mapping> current = existing(arn);
          MappingDefinition.Builder definition = current.definition().definition().toBuilder();
          change.accept(definition);
          Mapping next = new Mapping(definition.build());
          if (!next.function().equals(current.definition().function())) {
            refuseTwin(caller, next);
          }
          return update(current, next);
        });
  }

  /** Deletes a mapping, and returns it as it was. */
  public CompletableFuture<Mapping> delete(Caller caller, String arn) {
    return decide(caller, () -> removal(existing(arn)));
  }

  private Stored<Mapping> existing(String arn) {
    return Optional.ofNullable(byArn().get(arn))
        .orElseThrow(() -> new TernException(LambdaError.NOT_FOUND));
  }

  static Mapping parse(ResourceDefinition resource) {
    return new Mapping(Definition.parse(MappingDefinition.parser(), resource));
  }
}
