package io.tern.node.links;

import com.google.protobuf.Message;
import io.tern.proto.links.CreateLinkRequest;
import io.tern.proto.links.Link;
import io.tern.proto.links.PutRemoteRequest;
import io.tern.proto.links.Remote;
import io.tern.proto.links.UpdateLinkRequest;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the audit log keeps of a change to a remote or a link: where messages go, never a secret.
 */
final class LinkAuditFields {
  private LinkAuditFields() {}

  /** Empty for other requests. */
  static Map<String, String> of(Message request) {
    Map<String, String> fields = new LinkedHashMap<>();
    switch (request) {
      case PutRemoteRequest put -> {
        Remote remote = put.getRemote();
        fields.put(
            "urls",
            remote.getUrlsList().stream()
                .map(LinkAuditFields::shown)
                .collect(Collectors.joining(",")));
        fields.put("accessKeyId", remote.getAccessKeyId());
        if (!remote.getRoleArn().isEmpty()) {
          fields.put("roleArn", remote.getRoleArn());
          fields.put("stsUrl", shown(remote.getStsUrl()));
        }
        fields.put("queueArns", String.join(",", remote.getQueueArnsList()));
      }
      case CreateLinkRequest create -> {
        Link link = create.getLink();
        fields.put("kind", link.getKind().name());
        fields.put("queue", link.getQueue());
        fields.put("remote", link.getRemote());
        fields.put("remoteQueue", link.getRemoteQueue());
      }
      case UpdateLinkRequest update -> fields.put("paused", Boolean.toString(update.getPaused()));
      default -> {}
    }
    return fields;
  }

  /** A URL with a password is refused, but refused calls are logged too. */
  private static String shown(String url) {
    return url.contains("@") || url.contains("?") ? "(hidden)" : url;
  }
}
