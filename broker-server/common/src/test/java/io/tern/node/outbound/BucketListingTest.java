package io.tern.node.outbound;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer that is not a whole list is never taken for an empty one. */
class BucketListingTest {
  @Test
  void namesAreRelativeToTheRoot() {
    String xml =
        """
        <ListBucketResult><Prefix>tern/</Prefix><KeyCount>2</KeyCount>
        <IsTruncated>true</IsTruncated><NextContinuationToken>a+b=</NextContinuationToken>
        <Contents><Key>tern/a&amp;lt;b</Key></Contents><Contents><Key>other/c</Key></Contents>
        </ListBucketResult>
        """;
    assertThat(BucketListing.parse(xml.getBytes(UTF_8), "tern/"))
        .contains(new BucketListing(List.of("a&lt;b"), "a+b="));
  }

  @Test
  void aFullPageIsReadHoweverItsKeysAreEscaped() {
    String xml =
        "<?xml version='1.0'?><ListBucketResult xmlns='http://s3.amazonaws.com/doc/2006-03-01/'>"
            + ("<Contents><Key>&#x9;&#246;" + "&amp;".repeat(200) + "</Key></Contents>")
                .repeat(1_000)
            + "</ListBucketResult>";
    assertThat(BucketListing.parse(xml.getBytes(UTF_8), "").orElseThrow().names())
        .hasSize(1_000)
        .containsOnly("\t\u00f6" + "&".repeat(200));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "<html>Please sign in</html>",
        "<ListBucketResult><Contents><Key>a</Key>",
        "<!DOCTYPE a [<!ENTITY b 'c'>]><ListBucketResult><Key>&b;</Key></ListBucketResult>",
        "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>"
      })
  void anythingElseIsRefused(String xml) {
    assertThat(BucketListing.parse(xml.getBytes(UTF_8), "")).isEmpty();
  }
}
