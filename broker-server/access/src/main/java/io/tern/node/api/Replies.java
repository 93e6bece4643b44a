package io.tern.node.api;

import io.tern.node.catalogue.CatalogueMirror;
import io.tern.protocols.TernException;
import io.tern.state.FeatureLevel;
import io.tern.state.Rejections;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import java.util.List;

/** Replies that are not the one hoped for, and parameters that are wrong or not there. */
public final class Replies {
  private Replies() {}

  /** The exception for a rejection, or for a reply of a kind that the command cannot have. */
  public static RuntimeException unexpected(Reply reply) {
    return reply instanceof Reply.Rejected rejected
        ? new TernException(rejected.code(), rejected.detail())
        : new IllegalStateException("a reply of the wrong kind: " + reply);
  }

  /**
   * Refuses a batch of which nothing was taken for want of room: an SDK tries a refused call again,
   * and leaves refused entries to its caller.
   *
   * @throws TernException if all replies say so
   */
  public static void requireRoom(List<Reply> replies) {
    if (replies.stream().allMatch(Replies::isForWantOfRoom)) {
      throw unexpected(replies.getFirst());
    }
  }

  private static boolean isForWantOfRoom(Reply reply) {
    return reply instanceof Reply.Rejected rejected
        && (rejected.code() == ErrorCode.REQUEST_THROTTLED
            || rejected.code() == ErrorCode.SERVICE_UNAVAILABLE);
  }

  /**
   * Checks that a required parameter is there.
   *
   * @throws TernException if it is empty
   */
  public static void require(String value, String parameter) {
    if (value.isEmpty()) {
      throw missing(parameter);
    }
  }

  /** Refuses what needs a level that the cluster has not reached. */
  public static void requireLevel(CatalogueMirror mirror, FeatureLevel level) {
    if (!level.in(mirror.cluster().logic())) {
      throw unexpected(Rejections.belowLevel(level));
    }
  }

  /** The error for a parameter whose value is wrong. */
  public static TernException invalid(String text) {
    return new TernException(ErrorCode.INVALID_PARAMETER_VALUE, text);
  }

  /** The error for a required parameter that is not there. */
  public static TernException missing(String parameter) {
    return new TernException(ErrorCode.MISSING_PARAMETER, missingText(parameter));
  }

  /** Its text, which batches of FIFO messages tell under another code. */
  public static String missingText(String parameter) {
    return "The request must contain the parameter " + parameter + ".";
  }

  public static TernException noResource(String parameter) {
    return new TernException(
        ErrorCode.RESOURCE_NOT_FOUND,
        "The resource that you specified for the " + parameter + " parameter doesn't exist.");
  }
}
