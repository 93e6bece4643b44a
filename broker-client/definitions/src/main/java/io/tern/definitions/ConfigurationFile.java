package io.tern.definitions;

import io.tern.support.CommandFailure;
import io.tern.support.Exit;
import io.tern.support.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Finds out which format a file has, and reads it. For the command and for the node. */
public final class ConfigurationFile {
  /** A key at the top whose value is a block, or a key of a template. */
  private static final Pattern LIKE_YAML =
      Pattern.compile("(?m)^[\\w-]++:\\h*+$|^(Resources|format):|\"Resources\"\\s*+:");

  private static final Pattern LIKE_HOCON = Pattern.compile("(?m)^[\\w.-]++ *+[{=]");

  private ConfigurationFile() {}

  /** A file that has been parsed. Only a template or an export asks for the account. */
  @FunctionalInterface
  public interface Source {
    Plan plan(Supplier<Account> account);
  }

  /**
   * @throws CommandFailure here or from the source, if the file has no known format or makes no
   *     sense
   */
  public static Source read(Path file, ReadOptions options) throws IOException {
    Source source = parseFile(file, options);
    return account -> naming(file.toString(), () -> source.plan(account));
  }

  /** The same for one file, or for several templates that can import each other's exports. */
  public static Source read(List<Path> files, ReadOptions options) throws IOException {
    if (files.size() == 1) {
      return read(files.getFirst(), options);
    }
    if (files.size() > ImportLimits.TEMPLATES) {
      throw CommandFailure.refused(
          "one import can have at most " + ImportLimits.TEMPLATES + " templates");
    }
    List<Element> templates = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (Path file : files) {
      if (!(parseFile(file, options) instanceof Stacks one)) {
        throw CommandFailure.usage(
            file + " is not a template; only templates can be imported together");
      }
      templates.add(one.templates().getFirst().inFile(file.toString()));
      one.notes().forEach(note -> notes.add(file + ": " + note));
    }
    return account ->
        naming("the templates", () -> new Stacks(templates, options, notes).plan(account));
  }

  private static Source parseFile(Path file, ReadOptions options) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw CommandFailure.refused("there is no file " + file);
    }
    if (Files.size(file) > ImportLimits.FILE_BYTES) {
      throw CommandFailure.refused(file + " is larger than " + ImportLimits.FILE_BYTES + " bytes");
    }
    Path folder = Optional.ofNullable(file.toAbsolutePath().getParent()).orElse(file);
    // One of the parsers knows no other ends of lines.
    String text = YamlDocument.text(file).replaceAll("\\r\\n?", "\n");
    return naming(file.toString(), () -> parse(text, folder, options))
        .orElseThrow(() ->
            CommandFailure.refused(
                file
                    + " is not an ElasticMQ or goaws configuration or a CloudFormation"
                    + " template, and does not contain 'format: tern'"));
  }

  /** What was read from the server at that URL. */
  public static Source of(ExportedFile read, String url) {
    try {
      Source source = tern(Element.of("the source", url, read.document()), Path.of(""));
      List<String> notes =
          read.notes().stream().filter(note -> !note.endsWith(ExportedFile.NOT_IN_A_FILE)).toList();
      return account -> source.plan(account).withNotes(notes);
    } catch (IllegalArgumentException mistake) {
      throw new CommandFailure(
          Exit.FAILED, Printable.cell(String.valueOf(mistake.getMessage())), mistake);
    }
  }

  private static <T> T naming(String file, Supplier<T> reading) {
    try {
      return reading.get();
    } catch (IllegalArgumentException mistake) {
      throw CommandFailure.refused(file + ": " + mistake.getMessage());
    }
  }

  /**
   * Empty if the text has no known format.
   *
   * @throws IllegalArgumentException here or from the source, if the text makes no sense
   */
  static Optional<Source> parse(String text, Path folder, ReadOptions options) {
    List<String> mistakes = new ArrayList<>();
    YamlDocument parsed = attempt("YAML", () -> YamlDocument.parse(text), mistakes).orElse(null);
    if (parsed != null && !TernFile.matches(parsed.root())) {
      if (TemplateFile.matches(parsed.root())) {
        List<String> notes =
            parsed.duplicates().stream()
                .distinct()
                .map(each -> each + "; the last one counts")
                .toList();
        return template(parsed.asTemplate(), options, notes);
      }
      if (parsed.root().has("service") && parsed.root().has("provider")) {
        throw new IllegalArgumentException(
            "this is a file of the Serverless Framework. Run 'serverless package', and import .serverless/cloudformation-template-update-stack.json");
      }
    }
    Optional<YamlDocument> yaml =
        Optional.ofNullable(parsed)
            .flatMap(document -> attempt("YAML", document::withUniqueKeys, mistakes));
    if (yaml.isPresent() && TernFile.matches(yaml.get().root())) {
      return Optional.of(tern(UrlQueries.filled(yaml.get().rootWithoutTags(), folder), folder));
    }

    // Much of HOCON is a mere text in YAML.
    boolean isYaml = yaml.isPresent() && yaml.get().root().content() instanceof Element.Fields;
    Optional<Element> hocon = attempt("HOCON", () -> HoconDocument.read(text, folder), mistakes);
    // JSON with comments is not YAML.
    if (hocon.filter(TernFile::matches).isPresent()) {
      return Optional.of(tern(UrlQueries.filled(hocon.get(), folder), folder));
    }
    if (hocon.filter(TemplateFile::matches).isPresent()) {
      return template(hocon.get(), options, List.of());
    }
    if (hocon.filter(document -> ElasticMqFile.matches(document, text)).isPresent()) {
      return complete(ElasticMqFile.read(hocon.get()));
    }
    if (yaml.isPresent() && GoawsFile.matches(yaml.get().root(), options.environment())) {
      return complete(GoawsFile.read(yaml.get().rootWithoutTags(), options.environment()));
    }
    if (!isYaml && !mistakes.isEmpty()) {
      throw new IllegalArgumentException("it cannot be read " + likely(text, mistakes));
    }
    return Optional.empty();
  }

  /** Of the mistakes as YAML and as HOCON, that of the syntax which the text seems to have. */
  private static String likely(String text, List<String> mistakes) {
    if (LIKE_YAML.matcher(text).find()) {
      return mistakes.getFirst();
    }
    return LIKE_HOCON.matcher(text).find() ? mistakes.getLast() : String.join("; ", mistakes);
  }

  private static <T> Optional<T> attempt(String syntax, Supplier<T> parser, List<String> mistakes) {
    try {
      return Optional.of(parser.get());
    } catch (IllegalArgumentException mistake) {
      mistakes.add("as " + syntax + ": " + mistake.getMessage());
      return Optional.empty();
    }
  }

  /**
   * Reads a document in Tern's own format.
   *
   * @throws IllegalArgumentException if it makes no sense
   */
  static Source tern(Element given, Path folder) {
    Element document = TernFile.withoutReportedDefaults(given);
    Plan plan = TernFile.read(document, folder);
    PlanChecks.check(plan);
    Optional<Account> origin = TernFile.origin(document);
    return account ->
        origin
            .filter(from -> !from.equals(account.get()))
            .map(from -> new Relocation(from, account.get()))
            .map(
                move -> TernFile.read(move.apply(document), folder).withNotes(List.of(move.note())))
            .orElse(plan);
  }

  private static Optional<Source> complete(Plan ofAnotherServer) {
    Plan plan = FeasiblePlan.of(ofAnotherServer);
    PlanChecks.check(plan);
    return Optional.of(_ -> plan);
  }

  private static Optional<Source> template(
      Element document, ReadOptions options, List<String> notes) {
    return Optional.of(new Stacks(List.of(document), options, notes));
  }
}
