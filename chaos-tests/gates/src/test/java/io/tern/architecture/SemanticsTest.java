package io.tern.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.tern.proto.sns.SnsGrpc;
import io.tern.proto.sqs.SqsGrpc;
import io.tern.proto.sts.StsGrpc;
import io.tern.state.limits.ErrorCode;
import io.tern.state.limits.Limits;
import io.tern.state.limits.QueueAttributes;
import io.tern.state.limits.SubscriptionAttributes;
import io.tern.state.limits.TextLimits;
import io.tern.state.limits.TopicAttributes;
import io.tern.topics.policy.SubscriptionAttributeChecks;
import io.tern.topics.policy.TopicAttributeChecks;
import io.tern.topics.policy.TopicLimits;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import software.amazon.awssdk.services.sqs.model.MessageSystemAttributeName;

/**
 * The API reference has a row for every action, attribute, error and limit, and the test matrix
 * names existing tests for each of these rows. The names come from descriptors, enums and
 * constants.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SemanticsTest {
  private final Repository repository = new Repository();
  private final String matrixPage;
  private final List<SemanticsTable> matrix;
  private final List<SemanticsTable> reference;

  SemanticsTest() throws IOException {
    Path docs = repository.root().resolve("docs");
    matrixPage = Files.readString(repository.root().resolve("chaos-tests/test-matrix.md"));
    matrix = SemanticsTable.of(matrixPage);
    reference = SemanticsTable.of(Files.readString(docs.resolve("semantics.md")));
  }

  @Test
  void everyOperationHasARow() {
    for (ServiceDescriptor service :
        List.of(
            SqsGrpc.getServiceDescriptor(),
            SnsGrpc.getServiceDescriptor(),
            StsGrpc.getServiceDescriptor())) {
      assertOneTableHas(service.getMethods().stream().map(MethodDescriptor::getBareMethodName));
    }
  }

  @Test
  void everyQueueAttributeHasARow() throws ReflectiveOperationException {
    List<String> names =
        constantsIn(QueueAttributes.class).stream()
            .flatMap(
                value -> value instanceof Collection<?> many ? many.stream() : Stream.of(value))
            .map(Object::toString)
            .toList();
    assertThat(names).contains("Policy", "QueueArn");
    assertOneTableHas(names.stream().filter(QueueAttributes::isName));
  }

  @Test
  void everyMessageAttributeHasARow() {
    assertOneTableHas(
        MessageSystemAttributeName.knownValues().stream()
            .filter(name -> name != MessageSystemAttributeName.ALL)
            .map(Object::toString));
  }

  @Test
  void everyTopicAttributeHasARow() throws ReflectiveOperationException {
    List<String> names = attributesIn(TopicAttributes.class, TopicAttributeChecks.class);
    for (String protocol : List.of("HTTP", "SQS", "Lambda", "Firehose", "Application")) {
      names.add(protocol + "SuccessFeedbackRoleArn");
      names.add(protocol + "FailureFeedbackRoleArn");
      names.add(protocol + "SuccessFeedbackSampleRate");
    }
    // Two values of FifoThroughputScope, and a policy that has actions of its own.
    names.removeAll(Set.of("Topic", "MessageGroup", TopicAttributes.DATA_PROTECTION_POLICY));
    assertOneTableHas(names.stream());
  }

  @Test
  void everySubscriptionAttributeHasARow() throws ReflectiveOperationException {
    Set<String> values =
        Set.of(SubscriptionAttributes.SCOPE_ATTRIBUTES, SubscriptionAttributes.SCOPE_BODY);
    assertOneTableHas(
        attributesIn(SubscriptionAttributes.class, SubscriptionAttributeChecks.class).stream()
            .filter(name -> !values.contains(name)));
  }

  @Test
  void everyErrorHasARow() {
    Arrays.stream(ErrorCode.values())
        .collect(Collectors.partitioningBy(code -> code.namespace().equals("com.amazonaws.sns")))
        .values()
        .forEach(codes -> assertOneTableHas(codes.stream().map(ErrorCode::shape)));
  }

  @Test
  void everyLimitPromisedToCallersHasARow() {
    // Limits declares the promises to callers first, and Tern's own limits from this one on.
    List<String> promised =
        namesIn(Limits.class).takeWhile(name -> !name.equals("TOPIC_SUBSCRIPTIONS")).toList();
    assertThat(promised).contains("MESSAGE_BYTES", "FIFO_TOPICS", "FILTER_WILDCARD_POINTS");
    assertThat(matrix.stream().flatMap(table -> table.names().stream()))
        .containsAll(promised)
        .containsAll(namesIn(TextLimits.class).toList());
    assertOneTableHas(namesIn(TopicLimits.class));
  }

  @Test
  void everyTableOfTheMatrixHasTheRowsOfATableOfTheReference() {
    assertThat(matrix.stream().map(SemanticsTable::subjects))
        .isSubsetOf(reference.stream().map(SemanticsTable::subjects).toList());
  }

  @Test
  void everyRowOfTheMatrixNamesTestsThatExist() {
    assertThat(matrix.stream().flatMap(table -> table.rows().stream()))
        .allMatch(row -> !testsIn(row.getLast()).isEmpty());
    Set<String> existing =
        repository.files().stream()
            .map(file -> Path.of(file.path()).getFileName().toString().replace(".java", ""))
            .collect(Collectors.toSet());
    assertThat(testsIn(matrixPage).stream().filter(name -> !existing.contains(name))).isEmpty();
  }

  @Test
  void aRowInAnotherTableDoesNotCount() {
    List<SemanticsTable> tables =
        SemanticsTable.of(
            """
            | Action | Tests |
            |---|---|
            | `Send`, `Receive` | `Purge` |

            | Limit | Tests |
            |---|---|
            | `Purge` | `a-b.txt` |
            """);
    assertThat(SemanticsTable.missing(tables, List.of("Send", "Receive"))).isEmpty();
    assertThat(SemanticsTable.missing(tables, List.of("Send", "Receive", "Purge")))
        .containsExactly("Purge");
  }

  private void assertOneTableHas(Stream<String> promised) {
    List<String> names = promised.toList();
    assertThat(names).isNotEmpty();
    assertThat(SemanticsTable.missing(reference, names)).as("not in semantics.md").isEmpty();
    assertThat(SemanticsTable.missing(matrix, names)).as("not in test-matrix.md").isEmpty();
  }

  private static List<String> testsIn(String text) {
    return SemanticsTable.quoted(text).stream()
        .filter(name -> name.matches("\\w+Test|[\\w-]+\\.txt"))
        .toList();
  }

  private static Stream<String> namesIn(Class<?> limits) {
    return Arrays.stream(limits.getFields()).map(Field::getName);
  }

  /** The string constants of these classes that look like the name of an attribute. */
  private static List<String> attributesIn(Class<?>... types) throws ReflectiveOperationException {
    List<String> names = new ArrayList<>();
    for (Class<?> type : types) {
      for (Object value : constantsIn(type)) {
        if (value instanceof String text && text.matches("[A-Z][A-Za-z0-9]+")) {
          names.add(text);
        }
      }
    }
    return names;
  }

  private static List<Object> constantsIn(Class<?> type) throws ReflectiveOperationException {
    List<Object> values = new ArrayList<>();
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
        values.add(field.get(null));
      }
    }
    return values;
  }
}
