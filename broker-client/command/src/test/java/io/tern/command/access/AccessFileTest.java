package io.tern.command.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tern.proto.access.Declaration;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The access file as editors save it, and the mistakes that people make in it. */
class AccessFileTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\n\t\"format\":\t\"tern\",\n\t\"access\": {\n\t\t\"users\": {\n\t\t\t\"shop\": {\"tags\":"
            + " {\"a\": \"x\\\"\\ty\"}}\n\t\t}\n\t}\n}\n",
        "format:\ttern\t\n\t\naccess:\t# it's ours\n\t# note\n  users:\n    shop: {tags:\t{a: 'x\"\ty'}}\n",
        "format: tern\nqueues: {orders: {}}\ndeliveryStreams: {}\nmappings: []\nwebhooks: {}\nx-tags: &t {a: \"x\\\"\\ty\"}\naccess:\n  users: {shop: {tags: *t}}"
      })
  void tabsAndEveryKindOfLineEndAreRead(String text) throws IOException {
    for (String end : new String[] {"\n", "\r\n", "\r"}) {
      assertThat(read(text.replace("\n", end)).getUsers(0).getTagsMap())
          .isEqualTo(Map.of("a", "x\"\ty"));
    }
  }

  @Test
  void theFormatHasAnyLetterCaseAsForAnImport() throws IOException {
    assertThat(read("format: Tern\naccess: {users: {shop: {}}}").getUsersCount()).isOne();
  }

  @Test
  void aTagWithoutAValueIsEmpty() throws IOException {
    assertThat(
            read("format: tern\naccess:\n users:\n  shop:\n   tags:\n    a:\n    b: ${HOME}\n    c: !!str 1")
                .getUsers(0)
                .getTagsMap())
        .isEqualTo(Map.of("a", "", "b", "${HOME}", "c", "1"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          access: {}~roles: {r: {}}                          | unknown key "roles"; it belongs under access
          access: {}~acess: {}                               | unknown key "acess"; custom keys must start with x-
          access:~ policies:~  p:~   Resource: *~            | an asterisk needs quotes
          access: {policies: {p: {Action: [*]}}}             | an asterisk needs quotes
          access: {policies: {p: {Resource: *-dead}}}        | begins with an asterisk needs quotes
          access: {policies: {p: {Resource: !Sub "${Arn}"}}} | line 2, column 35: the YAML tag !Sub is not supported
          access: {policies: {p: {Resource: !Join [a, b]}}}  | the YAML tag !Join
          access: {users: {!Ref name: {}}}                   | the YAML tag !Ref
          access:~\tusers: {}                                | line 3, column 1: YAML must be indented with spaces
          access: {users: {u: {tags: {a: [b]}}}}             | a of the tags of user u must be a string
          access:~ users:~  u:~   policies:~   -~            | policies of user u has an entry that is not a string
          """)
  void aMistakeIsNamedInOneLine(String lines, String words) {
    assertThatThrownBy(() -> read("format: tern\n" + lines.replace('~', '\n')))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("\n");
  }

  private static Declaration read(String text) throws IOException {
    return AccessFile.read(text, Path.of(""), Map.of());
  }

  @Test
  void theFileMayHaveEverySectionOfAnImport() throws IOException {
    assertThat(
            read("format: tern\ntables: {}\nremotes: {}\nlinks: {}\naccess: {users: {u: {}}}")
                .getUsersCount())
        .isOne();
  }
}
