package io.tern.state.catalogue;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Decision;
import io.tern.state.Reply;
import io.tern.state.SubscriptionId;
import io.tern.state.TopicDefinitionChange.SigningKeyAdded;
import io.tern.state.TopicDefinitionChange.SubscriptionDefined;
import io.tern.state.TopicDefinitionCommand.SealSecret;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Puts sealed secrets in the place of others, without a key; called by the catalogue's machine. */
final class SecretRules {
  private SecretRules() {}

  static Decision seal(CatalogueView state, Bytes sealingKey, SealSecret command) {
    Bytes sealed = command.sealed();
    Change change =
        switch (command.secret()) {
          case Secret.OfCluster(Bytes before) ->
              sealingKey.size() > 0 && before.equals(Secret.keyringIn(sealingKey))
                  ? new Change.KeyringReplaced(sealed)
                  : null;
          case Secret.OfSigningKey(String id) -> signingKey(state.topics(), id, sealed);
          case Secret.OfSubscription(SubscriptionId id) ->
              endpoint(state.topics(), id, new String(sealed.array(), UTF_8));
        };
    return change == null ? Decision.reply(new Reply.Outdated()) : Decision.done(List.of(change));
  }

  private static @Nullable Change signingKey(TopicDefinitionsView topics, String id, Bytes sealed) {
    for (SigningKey key : topics.signingKeys()) {
      if (key.id().equals(id)) {
        return new SigningKeyAdded(new SigningKey(id, sealed, key.certificate()));
      }
    }
    return null;
  }

  /** It means what it meant, so neither it nor its topic becomes another version. */
  private static @Nullable Change endpoint(
      TopicDefinitionsView topics, SubscriptionId id, String sealed) {
    SubscriptionDefinition known = topics.subscription(id);
    return known == null || topics.subscription(known.topic(), known.protocol(), sealed) != null
        ? null
        : new SubscriptionDefined(known.at(sealed));
  }
}
