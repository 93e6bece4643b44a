package io.tern.command;

import io.tern.command.link.DeleteLink;
import io.tern.command.link.DeleteRemote;
import io.tern.command.link.ListLinks;
import io.tern.command.link.ListRemotes;
import io.tern.command.link.PauseLink;
import io.tern.command.link.PullQueue;
import io.tern.command.link.PushQueue;
import io.tern.command.link.ResumeLink;
import io.tern.command.link.SetRemote;
import io.tern.command.link.WaitForLink;
import io.tern.command.output.Console;
import java.util.List;

/** The commands for remotes and links. */
final class LinkCommands {
  private LinkCommands() {}

  static Branch remote(Console console) {
    return new Branch.Group(
        "remote",
        "Manages remotes: AWS, other clusters and other SQS servers.",
        List.of(
            Branch.Leaf.of("set", () -> new SetRemote(console)),
            Branch.Leaf.of("list", () -> new ListRemotes(console)),
            Branch.Leaf.of("delete", () -> new DeleteRemote(console))));
  }

  static Branch link(Console console) {
    return new Branch.Group(
        "link",
        "Manages the links that move messages to and from remotes.",
        List.of(
            Branch.Leaf.of("pull", () -> new PullQueue(console)),
            Branch.Leaf.of("push", () -> new PushQueue(console)),
            Branch.Leaf.of("list", () -> new ListLinks(console)),
            Branch.Leaf.of("wait", () -> new WaitForLink(console)),
            Branch.Leaf.of("pause", () -> new PauseLink(console)),
            Branch.Leaf.of("resume", () -> new ResumeLink(console)),
            Branch.Leaf.of("delete", () -> new DeleteLink(console))));
  }
}
