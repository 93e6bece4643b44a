package io.tern.definitions;

import io.grpc.Channel;
import io.tern.support.CommandFailure;
import io.tern.support.rpc.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** A definitions file that has been read and checked. A node applies it to itself. */
public final class DefinitionsFile {
  private final String file;
  private final Plan plan;
  private final ImportOptions options;

  private DefinitionsFile(String file, Plan plan, ImportOptions options) {
    this.options = options;
    this.file = file;
    this.plan = plan;
  }

  /**
   * Reads a file in any format of {@code tern import}.
   *
   * @throws CommandFailure with the line and the cause
   */
  public static DefinitionsFile read(
      List<Path> files, ReadOptions options, boolean overwrites, Account account)
      throws IOException {
    return new DefinitionsFile(
        files.stream().map(Path::toString).collect(Collectors.joining(",")),
        ConfigurationFile.read(files, options).plan(() -> account),
        new ImportOptions(
            ImportOptions.sourceOf(files),
            /* isDryRun= */ false,
            overwrites,
            /* shortensRetention= */ false));
  }

  /** Its path, or those of several templates with commas between them. */
  public String file() {
    return file;
  }

  /** What the file has and Tern leaves out, a sentence each. */
  public List<String> notes() {
    return plan.notes();
  }

  /** How many resources of each kind the file defines, as fields of a log line. */
  public String counts() {
    return "queues=%d topics=%d subscriptions=%d streams=%d"
        .formatted(
            plan.queues().size(),
            plan.topics().size(),
            plan.subscriptions().size(),
            plan.streams().size());
  }

  /**
   * Does what {@code tern import} does, and blocks until then. It may be repeated.
   *
   * @return the notes of the import
   * @throws CommandFailure with the line and the resource; its cause is the node's refusal, if any
   */
  public List<String> apply(Channel node, BooleanSupplier isClosed) {
    plan.requireDenies(isClosed);
    Importing importing = new Importing(Session.inProcess(node), plan, options, (_, _, _) -> {});
    var _ = importing.run();
    return importing.notes();
  }

  /**
   * Lets the cluster remember a file that was applied while it could not. It changes no resource.
   */
  public void record(Channel node) {
    new Importing(Session.inProcess(node), plan, options, (_, _, _) -> {}).record();
  }
}
