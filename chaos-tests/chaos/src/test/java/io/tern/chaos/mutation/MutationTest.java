package io.tern.chaos.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The words that planted bugs change are still there; {@code make suite NAME=mutations} finds the
 * bugs.
 */
class MutationTest {
  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @EnumSource(Mutation.class)
  void changesTheProductAsItIsNow(Mutation mutation) throws IOException {
    assertThat(MutantJar.changed(mutation, folder)).isNotEmpty();
  }
}
