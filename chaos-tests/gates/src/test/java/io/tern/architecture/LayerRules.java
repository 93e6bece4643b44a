package io.tern.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.ArrayList;
import java.util.List;

/** Who may use whom. Made for {@link LayersTest}, which also shows that each rule can fail. */
final class LayerRules {

  /** The packages of a node from the top to the bottom; each may use those after it. */
  static final List<String> LINE =
      List.of(
          "testmode",
          "training",
          "backup",
          "grpc",
          "edge",
          "kubernetes",
          "stats",
          "accounts",
          "audit",
          "webhooks",
          "cloudwatch",
          "alarms",
          "series",
          "metricmath",
          "metricstore",
          "events",
          "scheduler",
          "timers",
          "targets",
          "timerstore",
          "applications",
          "lambda",
          "mappings",
          "firehose",
          "destinations",
          "processing",
          "parquet",
          "jq",
          "deliverystreams",
          "readers",
          "positions",
          "kinesis",
          "streams",
          "shards",
          "dynamodb",
          "tables",
          "expressions",
          "items",
          "links",
          "trace",
          "sns",
          "delivery",
          "topics",
          "sqs",
          "queues",
          "iam",
          "sts",
          "service",
          "users",
          "encryption",
          "api",
          "access",
          "health",
          "cluster",
          "joining",
          "catalogue",
          "partition",
          "peers",
          "raft",
          "identity");

  /** Packages of a node that all others may use and that use none of them. */
  static final List<String> FOR_ALL =
      List.of(
          "config", "connections", "memory", "metrics", "outbound", "secrets", "tls", "tracing");

  private LayerRules() {}

  /** No package of the line uses one above it, nor the wiring above all of them. */
  static List<ArchRule> noUpwardUse(String node) {
    List<ArchRule> rules = new ArrayList<>();
    List<String> above = new ArrayList<>(List.of(node));
    for (String name : LINE) {
      rules.add(mustNotUse(within(node + "." + name), above));
      above.add(within(node + "." + name));
    }
    for (String name : FOR_ALL) {
      rules.add(mustNotUse(within(node + "." + name), above));
    }
    return rules;
  }

  /** Of a node's packages, only the wiring and those that run commands use the command line. */
  static ArchRule noCommandLineBelow(String node) {
    return livesIn(
        List.of("io.tern.command..", "picocli.."),
        List.of("io.tern.command..", node, node + ".training", node + ".backup"));
  }

  /** Classes of the package do not use those. */
  static ArchRule mustNotUse(String who, List<String> whom) {
    return noClasses()
        .that()
        .resideInAPackage(who)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(whom.toArray(String[]::new))
        .allowEmptyShould(true);
  }

  /** Classes of the package use nothing but those. */
  static ArchRule usesOnly(String who, List<String> whom) {
    return classes()
        .that()
        .resideInAPackage(who)
        .should()
        .onlyDependOnClassesThat(isPrimitive().or(resideInAnyPackage(whom.toArray(String[]::new))));
  }

  /** Only the homes use the library; a home is a package or the name of a class. */
  static ArchRule livesIn(List<String> library, List<String> homes) {
    return noClasses()
        .that(areNotOf(homes))
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(library.toArray(String[]::new));
  }

  /**
   * The packages below do not depend on each other in a circle. The package itself holds the words
   * they share and takes no part: its sealed types must name the records of the others.
   */
  static ArchRule noCycles(String packageName) {
    return slices().matching(packageName + ".(*)..").should().beFreeOfCycles();
  }

  /** The same for the classes in and below the package, except those with these simple names. */
  static ArchRule noClassCycles(String packageName, List<String> except) {
    return slices()
        .assignedFrom(
            new SliceAssignment() {
              @Override
              public SliceIdentifier getIdentifierOf(JavaClass type) {
                String file = type.getName().replaceAll(".*\\.|\\$.*", "");
                return type.getName().startsWith(packageName + ".") && !except.contains(file)
                    ? SliceIdentifier.of(file)
                    : SliceIdentifier.ignore();
              }

              @Override
              public String getDescription() {
                return "the classes of " + packageName;
              }
            })
        .should()
        .beFreeOfCycles();
  }

  /** The package and those below it. */
  static String within(String packageName) {
    return packageName + "..";
  }

  private static DescribedPredicate<JavaClass> areNotOf(List<String> homes) {
    return DescribedPredicate.describe(
        "are not of " + homes,
        type ->
            homes.stream()
                .noneMatch(home ->
                    resideInAnyPackage(home).test(type)
                        || type.getName().equals(home)
                        || type.getName().startsWith(home + "$")));
  }

  private static DescribedPredicate<JavaClass> isPrimitive() {
    return DescribedPredicate.describe(
        "are primitive", type -> type.getBaseComponentType().isPrimitive());
  }
}
