package io.tern.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages print works as it is printed. The output of a walk is in target/clients. */
class WalksTest {
  @TempDir private Path folder = Path.of("");

  @Test
  void programs() throws Exception {
    walk("programs");
  }

  @Test
  void commands() throws Exception {
    walk("commands");
  }

  @Tag("nightly")
  @Test
  void cluster() throws Exception {
    walk("cluster");
  }

  @Tag("nightly")
  @Test
  void extras() throws Exception {
    walk("extras");
  }

  @Tag("nightly")
  @Test
  void discovery() throws Exception {
    walk("discovery");
  }

  @Tag("nightly")
  @Test
  void terraform() throws Exception {
    assumeTrue(System.getenv("TERRAFORM_PLUGINS") != null, "TERRAFORM_PLUGINS is not set");
    walk("terraform");
  }

  /** Only when asked for, because it takes the namespace that the pages print. */
  @Test
  void kubernetes() throws Exception {
    assumeTrue(Boolean.getBoolean("tern.pagesOnKubernetes"), "make kubernetes-pages runs it");
    walk("kubernetes");
  }

  private void walk(String name) throws Exception {
    assumeTrue(Walk.isPossible(), "unshare makes no namespaces here");
    Walk walk = new Walk(name);
    assertThat(walk.run(folder)).containsAll(walk.claims());
  }
}
