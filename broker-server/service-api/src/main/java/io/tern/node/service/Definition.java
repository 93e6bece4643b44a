package io.tern.node.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.tern.disk.UnreadableBytes;
import io.tern.node.secrets.Keyring;
import io.tern.state.catalogue.ResourceDefinition;
import io.tern.state.catalogue.ServiceDefinitions;
import java.util.Base64;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** A resource that {@link Definitions} stores in the catalogue. */
public interface Definition extends Resource {

  /** Random; tells apart the definitions that have had one name. */
  long id();

  /** What the catalogue stores. Secrets are encrypted with the keyring. */
  SortedMap<String, String> attributes(Keyring keyring);

  /** The attributes of a definition that is one Protobuf message. */
  static SortedMap<String, String> attributesOf(MessageLite message, long id) {
    return ServiceDefinitions.identified(new TreeMap<>(Map.of("definition", encode(message))), id);
  }

  /** Reads what {@link #attributesOf} has written. */
  static <M> M parse(Parser<M> parser, ResourceDefinition resource) {
    return decode(parser, resource.attributes().getOrDefault("definition", ""));
  }

  static String encode(MessageLite message) {
    return Base64.getEncoder().encodeToString(message.toByteArray());
  }

  static <M> M decode(Parser<M> parser, String text) {
    try {
      return parser.parseFrom(Base64.getDecoder().decode(text));
    } catch (InvalidProtocolBufferException damaged) {
      throw new UnreadableBytes("A stored definition cannot be parsed.", damaged);
    }
  }
}
