package io.tern.node.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.tern.node.access.RoleSession;
import io.tern.node.access.SessionClaims;
import io.tern.node.access.SessionTokens;
import io.tern.node.catalogue.CatalogueMirror;
import io.tern.node.secrets.EncryptedMessages;
import io.tern.node.secrets.Keyring;
import io.tern.proto.content.MessageContent;
import io.tern.proto.content.NotificationContent;
import io.tern.proto.content.TopicMessage;
import io.tern.protocols.TernException;
import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.Command;
import io.tern.state.Decision;
import io.tern.state.EntryTime;
import io.tern.state.FeatureLevel;
import io.tern.state.Reply;
import io.tern.state.TopicDefinitionCommand;
import io.tern.state.TopicDefinitionCommand.SealSecret;
import io.tern.state.TopicName;
import io.tern.state.TopicReply;
import io.tern.state.catalogue.CatalogueMachine;
import io.tern.state.catalogue.Secret;
import io.tern.state.catalogue.SigningKey;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is sealed and what opens, as a cluster goes from no key through generations. */
class KeyringTest {
  private static final Bytes SEALING_KEY = Bytes.of(new byte[32]);
  private static final MessageContent MESSAGE =
      MessageContent.newBuilder().setIdHigh(1).setBodyUtf8(ByteString.copyFromUtf8("tea")).build();

  private final MasterKey master = LocalKey.parse("A".repeat(43)).orElseThrow();
  private final Keyring keyring = new Keyring();
  private final EncryptedMessages messages = keyring.messages();

  private DecryptedKeyring take(DecryptedKeyring next) {
    keyring.take(next.content());
    return next;
  }

  @Test
  void aKeyOpensBeforeItSealsAndEverAfter() throws IOException {
    DecryptedKeyring waiting = take(DecryptedKeyring.around(SEALING_KEY, master));
    Bytes plain = messages.seal(MESSAGE);
    assertThat(plain.array()).isEqualTo(MESSAGE.toByteArray());
    DecryptedKeyring first = take(waiting.activated(0));
    Bytes sealed = messages.again(plain);
    assertThat(MessageContent.parseFrom(sealed.array()).getAllFields()).hasSize(1);
    Keyring behind = new Keyring();
    behind.take(waiting.content());
    assertThat(behind.messages().ofQueue(sealed)).isEqualTo(MESSAGE);
    take(first.rotated(master, false).activated(0));
    Bytes newest = messages.seal(MESSAGE);
    assertThat(List.of(plain, sealed, newest)).map(messages::ofQueue).containsOnly(MESSAGE);
    assertThatThrownBy(() -> behind.messages().ofQueue(newest)).hasMessageContaining("data key 2");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 88, 89, 16_384, 1_048_576})
  void aSealedBodyIsAMessageThatANotificationCanCarry(int bytes) throws IOException {
    take(DecryptedKeyring.founding(master));
    TopicMessage message = TopicMessage.newBuilder().setMessage("x".repeat(bytes)).build();
    Bytes stored = messages.seal(message);
    NotificationContent carried =
        NotificationContent.newBuilder().setMessage(TopicMessage.parseFrom(stored.array())).build();
    assertThat(messages.ofTopic(stored)).isEqualTo(message);
    assertThat(messages.open(carried).getMessage()).isEqualTo(message);
  }

  @Test
  void whatIsAlteredOrMovedDoesNotOpen() throws IOException {
    take(DecryptedKeyring.founding(master));
    Bytes sealed = messages.seal(MESSAGE);
    for (int i = 3; i < sealed.size(); i++) {
      byte[] altered = sealed.array().clone();
      altered[i] ^= 1;
      assertThatThrownBy(() -> messages.ofQueue(Bytes.of(altered)))
          .isInstanceOfAny(IllegalArgumentException.class, TernException.class);
    }
    assertThat(messages.ofQueue(sealed)).isEqualTo(MESSAGE);
    String secret = keyring.seal("one", "secret");
    assertThatThrownBy(() -> keyring.open("other", secret))
        .hasMessageContaining("another resource");
    String url = keyring.definitions().sealNewEndpoint("http://u:password@a.example");
    assertThat(url).isEqualTo(keyring.definitions().sealNewEndpoint("http://u:password@a.example"));
    assertThat(keyring.definitions().openEndpoint(url.replace("@a", "@b")))
        .doesNotContain("password");
  }

  @Test
  void noNonceComesTwiceOnSeveralThreadsOrAfterARestart() throws IOException {
    Keyring restarted = new Keyring();
    restarted.take(take(DecryptedKeyring.founding(master)).content());
    assertThat(
            IntStream.range(0, 10_000)
                .parallel()
                .mapToObj(i -> (i % 2 == 0 ? keyring : restarted).messages().seal(MESSAGE))
                .distinct()
                .count())
        .isEqualTo(10_000);
  }

  @Test
  void theSealingKeyMakesNoSessionThatOutlastsThoseOfBefore() throws IOException {
    SessionTokens stolen = new SessionTokens(SEALING_KEY, new Keyring());
    SessionTokens tokens = new SessionTokens(SEALING_KEY, keyring);
    String running = tokens.make(until(100));
    DecryptedKeyring first = take(DecryptedKeyring.around(SEALING_KEY, master).activated(100));
    String fresh = tokens.make(until(200));
    assertThat(tokens.open(running)).isPresent();
    assertThat(tokens.open(fresh)).isPresent();
    assertThat(tokens.open(stolen.make(until(101)))).isEmpty();
    assertThat(tokens.open(running.replace("v2.", "v3.1."))).isEmpty();
    assertThat(tokens.open(fresh.replace("v3.1.", "v3.9."))).isEmpty();
    assertThat(tokens.secret("TERS1", fresh)).isNotEqualTo(stolen.secret("TERS1", running));
    DecryptedKeyring second = take(first.rotated(master, false).activated(300));
    assertThat(tokens.open(fresh)).isPresent();
    assertThat(tokens.open(stolen.make(until(101)))).isEmpty();
    assertThat(keyring.deduplicationKey()).isEmpty();
    take(second.rotated(master, true).activated(400));
    assertThat(List.of(running, fresh)).allMatch(token -> tokens.open(token).isEmpty());
    assertThat(keyring.deduplicationKey()).isNotEmpty();
  }

  @Test
  void subscriptionsGetTheirIdsWhenTheKeyringIsOpenedAndOldSecretsAreSealed() throws IOException {
    DecryptedKeyring ring = DecryptedKeyring.founding(master);
    CatalogueMachine machine = CatalogueMachine.empty();
    SortedMap<String, String> none = new TreeMap<>();
    run(machine, new Command.InitializeCluster(ring.bytes(), 1));
    TopicReply.TopicTaken topic =
        (TopicReply.TopicTaken)
            run(
                machine,
                new TopicDefinitionCommand.CreateTopic(new TopicName("r", "1", "t"), none, none));
    run(
        machine,
        new TopicDefinitionCommand.Subscribe(
            topic.topic(), "http", "http://u:p@a.example", "1", none, true));
    for (String id : List.of("old", "new")) {
      run(
          machine,
          new TopicDefinitionCommand.AddSigningKey(new SigningKey(id, SEALING_KEY, ""), false));
    }
    CatalogueMirror mirror = new CatalogueMirror(_ -> _ -> new UUID(1, 1));
    mirror.opened(machine);
    assertThat(mirror.sealingKey()).isNotDone();
    mirror.unwrapped(ring.content());
    assertThat(mirror.sealingKey()).isCompletedWithValue(mirror.keyring().sealingKey());
    assertThat(mirror.subscription(new UUID(1, 1))).isPresent();

    List<Command> sealing = UnencryptedSecrets.next(mirror);
    assertThat(run(machine, sealing.getFirst())).isInstanceOf(Reply.Rejected.class);
    machine.evolve(new Change.LogicAdvanced(FeatureLevel.ACCESS.level()));
    assertThat(sealing.reversed())
        .map(command -> run(machine, command))
        .hasSize(3)
        .containsOnly(new Reply.Done());
    mirror.opened(machine);
    assertThat(UnencryptedSecrets.next(mirror)).isEmpty();
    assertThat(machine.topics().signingKeys()).map(SigningKey::id).containsExactly("old", "new");
  }

  @Test
  void ofTwoWhoChangeTheKeyringAtOnceOneIsOutdated() throws IOException {
    CatalogueMachine machine = CatalogueMachine.empty();
    run(machine, new Command.InitializeCluster(SEALING_KEY, 1));
    machine.evolve(new Change.LogicAdvanced(FeatureLevel.ACCESS.level()));
    Bytes before = Bytes.EMPTY;
    for (int i = 0; i < 2; i++) {
      Secret read = new Secret.OfCluster(before);
      before = DecryptedKeyring.founding(master).bytes();
      assertThat(run(machine, new SealSecret(read, before))).isEqualTo(new Reply.Done());
      assertThat(run(machine, new SealSecret(read, DecryptedKeyring.founding(master).bytes())))
          .isEqualTo(new Reply.Outdated());
      assertThat(machine.sealingKey()).isEqualTo(before);
    }
  }

  private static Reply run(CatalogueMachine machine, Command command) {
    Decision decision = machine.decide(command, new EntryTime(0, 0));
    decision.changes().forEach(machine::evolve);
    return decision.reply();
  }

  private static SessionClaims until(long seconds) {
    return new SessionClaims(
        new RoleSession("1", "/", "role", "name"), "TERS1", 0, seconds, "", "", List.of());
  }
}
