package io.tern.protocols.signature;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;

/**
 * The names of the headers that somebody signed. SDKs send few different lists, so that {@link
 * SignatureV4} reads each once.
 *
 * @param text as it is signed: in lower case, sorted, each name once
 * @param begunLines of the canonical request, each with a name and a colon
 */
public record HeaderNames(String text, List<String> names, List<String> begunLines) {

  /** Reads a list as a claim has it: names in any order and case, between semicolons. */
  public static HeaderNames of(String raw) {
    TreeSet<String> sorted = new TreeSet<>(Pieces.of(raw.toLowerCase(Locale.ROOT), ';'));
    sorted.remove("");
    List<String> lines = new ArrayList<>();
    sorted.forEach(name -> lines.add("\n" + name + ":"));
    return new HeaderNames(String.join(";", sorted), List.copyOf(sorted), List.copyOf(lines));
  }

  public boolean has(String name) {
    return names.contains(name);
  }
}
