package io.tern.node.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which folders a rescue may combine. The nodes of one cluster know different founders. */
class StoppedFoldersTest {
  private static final String ALL = "n1:a,n2:b,n3:c";

  @TempDir private Path parent = Path.of("");

  private Path folder(String node, String founders) throws IOException {
    Path folder = Files.createTempDirectory(parent, node);
    Files.writeString(folder.resolve(NodeFiles.MARKS), "node=" + node + "\nfounders=" + founders);
    return folder;
  }

  @Test
  void theFoldersOfOneClusterPassWhateverEachKnows() throws IOException {
    List<Path> folders =
        List.of(
            folder("n1", ALL),
            folder("n2", ALL),
            folder("n2", "n2:b"),
            folder("n3", "n3:c"),
            folder("n3", ""),
            folder("n4", ""));

    assertThatCode(() -> StoppedFolders.requireOneCluster(folders)).doesNotThrowAnyException();
  }

  @Test
  void aFounderOfAnotherClusterIsRefusedInEitherOrder() throws IOException {
    Path own = folder("n1", ALL);
    for (Path foreign :
        List.of(
            folder("n1", "n1:x"),
            folder("n2", "n2:x"),
            folder("n2", "n1:x,n2:y,n3:z"),
            folder("m1", "m1:x"))) {
      for (List<Path> pair : List.of(List.of(own, foreign), List.of(foreign, own))) {
        assertThatThrownBy(() -> StoppedFolders.requireOneCluster(pair))
            .hasMessage("%s and %s belong to different clusters", pair.getFirst(), pair.getLast());
      }
    }
  }
}
