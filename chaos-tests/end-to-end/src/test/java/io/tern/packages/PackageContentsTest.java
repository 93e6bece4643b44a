package io.tern.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the packages contain, and that a second build repeats it. */
@Tag("packages")
class PackageContentsTest {
  @BeforeAll
  static void needsDebiansTools() {
    EmptyMachine.assumePossible();
  }

  @Test
  void jarHasOurClassesFirstAndAllProviders() throws IOException {
    String durable = "org/apache/ratis/util/AtomicFileOutputStream.class";
    try (ZipFile jar = new ZipFile(Dist.folder().resolve(Dist.JAR).toFile())) {
      assertThat(text(jar, durable)).contains("forcesFolder");
      assertThat(text(jar, "META-INF/services/org.apache.ratis.metrics.MetricRegistries"))
          .contains("io.tern.");
      assertThat(text(jar, "META-INF/services/io.grpc.LoadBalancerProvider"))
          .contains("PickFirst", "RoundRobin");
      assertThat(text(jar, "META-INF/licences/INDEX.txt")).contains("rocksdbjni", "logback");
      assertThat(text(jar, "META-INF/licences/CONSOLE.txt")).contains("preact", "uplot", "MIT");
      assertThat(jar.stream().map(ZipEntry::getName))
          .noneMatch(name -> name.matches(".*\\.(SF|dll)|META-INF/versions/.*"))
          .filteredOn(name -> name.startsWith("librocksdbjni"))
          .hasSize(4);
      assertThat(jar.stream().map(ZipEntry::getName))
          .contains("corretto/Linux-amd64.jar", "corretto/Linux-aarch64.jar");
    }
  }

  @Test
  void packagesHaveAReadmeTheManualAndTheLicence() throws IOException {
    try (ZipFile jar = new ZipFile(Dist.folder().resolve(Dist.JAR).toFile())) {
      assertThat(text(jar, "META-INF/README.txt")).contains("Start a node");
      assertThat(text(jar, "console/manual/docs/operations.md")).contains("TernNoLeader");
      assertThat(text(jar, "META-INF/LICENSE")).contains("Apache License");
    }
    String top = "tern-" + Dist.VERSION;
    assertThat(Dist.host("tar -tf \"$1\"", Dist.folder().resolve(Dist.TAR).toString()).lines())
        .contains(top + "/README.txt", top + "/LICENSE", top + "/docs/queues/queues.md");
    assertThat(
            Dist.host(
                "dpkg-deb -I \"$1\"; dpkg-deb -c \"$1\"",
                Dist.folder().resolve(Dist.DEB).toString()))
        .contains(
            "/usr/share/doc/tern/README.txt",
            "/usr/lib/tern/LICENSE",
            "/usr/share/doc/tern/docs/operations.md")
        .containsPattern("Maintainer: .+ <\\S+@\\S+>")
        .doesNotContain("example.org");
  }

  @Test
  void theDebianPackageHasAManualPageAndCompletion() {
    String file = "dpkg-deb --fsys-tarfile \"$1\" | tar -xO ./usr/share/";
    String deb = Dist.folder().resolve(Dist.DEB).toString();

    assertThat(Dist.host(file + "man/man1/tern.1.gz | gzip -d", deb))
        .contains("Tern " + Dist.VERSION, ".TP\n.B queue\nManages queues", ".B completion\n");
    assertThat(
            Dist.host(
                file
                    + "bash-completion/completions/tern | bash -c '. /dev/stdin; COMP_WORDS=(tern queue pu);"
                    + " COMP_CWORD=2; COMP_LINE=\"tern queue pu\"; _complete_tern; echo $COMPREPLY'",
                deb))
        .isEqualTo("purge");
  }

  private static String text(ZipFile jar, String name) throws IOException {
    return new String(
        jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.ISO_8859_1);
  }

  @Test
  void secondBuildHasTheSameBytes(@TempDir Path again) throws IOException {
    Dist.build(again, "jar tar deb");
    for (String file : List.of(Dist.JAR, Dist.TAR, Dist.DEB)) {
      assertThat(Files.mismatch(again.resolve(file), Dist.folder().resolve(file)))
          .as("the first byte of %s that differs", file)
          .isEqualTo(-1);
    }
  }
}
