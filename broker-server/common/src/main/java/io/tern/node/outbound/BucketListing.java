package io.tern.node.outbound;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * One page of the objects in a {@link Bucket}.
 *
 * @param names in ascending order. A page may be empty although another follows
 * @param next the token for the following page; empty after the last
 */
public record BucketListing(List<String> names, String next) {
  private static final Pattern CODE = Pattern.compile("[\\w.]{1,64}");

  /**
   * Reads an answer to ListObjectsV2. Empty if it is not one, or is incomplete.
   *
   * @param root the start of all keys, which is left out of the names
   */
  public static Optional<BucketListing> parse(byte[] xml, String root) {
    Document page = document(xml).orElse(null);
    if (page == null || !page.getDocumentElement().getTagName().equals("ListBucketResult")) {
      return Optional.empty();
    }
    List<String> names =
        texts(page, "Key")
            .filter(key -> key.startsWith(root))
            .map(key -> key.substring(root.length()))
            .toList();
    return texts(page, "IsTruncated").noneMatch("true"::equals)
        ? Optional.of(new BucketListing(names, ""))
        : texts(page, "NextContinuationToken")
            .filter(next -> !next.isEmpty())
            .findFirst()
            .map(next -> new BucketListing(names, next));
  }

  /** The code of an error answer, such as {@code NoSuchKey}. */
  static Optional<String> errorCode(String xml) {
    return document(xml.strip().getBytes(StandardCharsets.UTF_8))
        .flatMap(error -> texts(error, "Code").filter(CODE.asMatchPredicate()).findFirst());
  }

  private static Optional<Document> document(byte[] xml) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      // The JDK counts every &amp; in a key toward these, and the answer's size is limited anyway.
      factory.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", "0");
      factory.setAttribute("jdk.xml.totalEntitySizeLimit", "0");
      DocumentBuilder parser = factory.newDocumentBuilder();
      // Without a handler, the parser prints every mistake.
      parser.setErrorHandler(new DefaultHandler());
      return Optional.of(parser.parse(new ByteArrayInputStream(xml)));
    } catch (ParserConfigurationException | SAXException | IOException _) {
      return Optional.empty();
    }
  }

  private static Stream<String> texts(Document document, String element) {
    NodeList found = document.getElementsByTagName(element);
    return IntStream.range(0, found.getLength()).mapToObj(i -> found.item(i).getTextContent());
  }
}
