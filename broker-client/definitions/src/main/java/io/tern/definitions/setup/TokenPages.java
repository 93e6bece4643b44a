package io.tern.definitions.setup;

import io.tern.support.CommandFailure;
import io.tern.support.rpc.RpcLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads all pages of a list that has a NextToken. */
public final class TokenPages {
  private TokenPages() {}

  /** The token for the first page is empty. */
  public static <P, T> List<T> all(
      Function<String, P> ask, Function<P, String> token, Function<P, List<T>> rows) {
    List<T> all = new ArrayList<>();
    String next = "";
    do {
      P page = ask.apply(next);
      all.addAll(rows.apply(page));
      next = token.apply(page);
      if (all.size() > RpcLimits.LISTED) {
        throw CommandFailure.refused(
            "the list has more than " + RpcLimits.LISTED + " entries; narrow it with a prefix");
      }
    } while (!next.isEmpty());
    return all;
  }
}
