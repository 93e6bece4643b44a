package io.tern.state;

/** Which commands of queues and topics a leader keeps out of the log while the disks are full. */
public final class FullDisk {
  private FullDisk() {}

  /** True for those that store a message or copy one. A receive is told not to copy instead. */
  public static boolean refuses(Command command) {
    return switch (command) {
      case Command.SendMessage _, TopicCommand.Publish _ -> true;
      case Command.AdvanceMoveTask _, TopicCommand.AdvanceReplay _ -> true;
      case Command.TakeOut c -> c.messages().stream().anyMatch(message -> message.target() != null);
      case TopicCommand.GiveUpMessage c -> c.target() != null;
      case Command.ReceiveMessages _, Command.DeleteMessage _, Command.ChangeVisibility _ -> false;
      case Command.PurgeQueue _, Command.StartMoveTask _, Command.CancelMoveTask _ -> false;
      // It records deliveries that have been made, which a refusal would repeat.
      case TopicCommand.AdvanceBroadcast _ -> false;
      case TopicCommand.InspectTopic _, TopicCommand.DeleteArchived _ -> false;
      // Admission control and the leader tasks decide about these.
      case Command.ServiceCommand _, Command.CatalogueCommand _, Command.CommonCommand _ -> false;
    };
  }
}
