package io.tern.state.catalogue;

import io.tern.state.SubscriptionId;
import io.tern.state.TopicId;
import io.tern.state.index.RowReader;
import io.tern.state.index.RowWriter;
import java.util.SortedMap;
import java.util.TreeMap;

/** The values of {@link RecipientRows}. */
final class RecipientCodec {
  private RecipientCodec() {}

  static byte[] encode(ListMember member) {
    SubscriptionDefinition definition = member.definition();
    return RowWriter.encode(
            out -> {
              out.number(member.list().number());
              out.number(member.number());
              out.number(definition.topic().number());
              out.text(definition.protocol());
              out.text(definition.endpoint());
              out.text(definition.owner());
              out.flag(definition.authenticated());
              out.flag(definition.protectedUnsubscribe());
              out.number(definition.revision());
              write(definition.attributes(), out);
              out.number(definition.changedMillis());
              out.number(member.sinceVersion());
              out.text(member.region());
            })
        .array();
  }

  static byte[] encode(ResourceDefinition endpoint) {
    return RowWriter.encode(
            out -> {
              out.text(endpoint.key().region());
              out.text(endpoint.key().account());
              out.text(endpoint.key().name());
              out.number(endpoint.revision());
              write(endpoint.attributes(), out);
            })
        .array();
  }

  static ListMember member(byte[] row) {
    return RowReader.decode(
        row,
        in -> {
          SubscriptionId list = new SubscriptionId(in.number());
          SubscriptionDefinition definition =
              new SubscriptionDefinition(
                  new SubscriptionId(in.number()),
                  new TopicId(in.number()),
                  in.text(),
                  in.text(),
                  in.text(),
                  SubscriptionState.CONFIRMED,
                  in.flag(),
                  in.flag(),
                  in.number(),
                  attributes(in),
                  SubscriberLists.queueOf(SubscriberLists.retriesOf(list)),
                  in.number());
          return new ListMember(definition, list, in.number(), in.text());
        });
  }

  static ResourceDefinition endpoint(byte[] row) {
    return RowReader.decode(
        row,
        in ->
            new ResourceDefinition(
                new ResourceKey(ResourceKind.PLATFORM_ENDPOINT, in.text(), in.text(), in.text()),
                in.number(),
                attributes(in)));
  }

  private static void write(SortedMap<String, String> attributes, RowWriter out) {
    out.number(attributes.size());
    attributes.forEach((name, value) -> {
      out.text(name);
      out.text(value);
    });
  }

  private static SortedMap<String, String> attributes(RowReader in) {
    SortedMap<String, String> attributes = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      attributes.put(in.text(), in.text());
    }
    return attributes;
  }
}
