package io.tern.node.access;

import io.tern.node.partition.CommandSender;
import io.tern.state.Command;
import io.tern.state.FeatureLevel;
import io.tern.state.PartitionId;
import io.tern.state.Reply;
import io.tern.state.limits.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * The way of users, keys and modes into the log, closed until every node can read them. A rule
 * would refuse too late: a replica of an older version ends at an entry that it cannot decode.
 *
 * @param logic the level of the catalogue
 */
public record AccessCommandSender(IntSupplier logic, CommandSender sender)
    implements CommandSender {
  @Override
  public CompletableFuture<Reply> send(PartitionId partition, Command command) {
    return FeatureLevel.ACCESS.in(logic.getAsInt())
        ? sender.send(partition, command)
        : CompletableFuture.completedFuture(
            new Reply.Rejected(
                ErrorCode.SERVICE_UNAVAILABLE,
                "A node runs an older version that does not support users and access keys:"
                    + " finish the upgrade first."));
  }
}
