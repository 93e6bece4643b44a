package io.tern.disk;

import io.tern.proto.log.DeleteAndKeep;
import io.tern.proto.log.EraseQueue;
import io.tern.proto.log.LoggedCommand;
import io.tern.proto.log.PauseQueue;
import io.tern.proto.log.UndeleteQueue;
import io.tern.state.Command;
import io.tern.state.ControlCommand;
import io.tern.state.QueueId;

/** The commands that pause and undelete queues, to and from Protobuf. */
final class ControlCodec {
  private ControlCodec() {}

  static void put(ControlCommand command, LoggedCommand.Builder words) {
    long queue = command.queue().number();
    switch (command) {
      case ControlCommand.PauseQueue c ->
          words.getPauseQueueBuilder().setQueue(queue).setMillis(c.millis());
      case ControlCommand.DeleteAndKeep c ->
          words.getDeleteAndKeepBuilder().setQueue(queue).setMessages(c.messages());
      case ControlCommand.UndeleteQueue c ->
          words.getUndeleteQueueBuilder().setQueue(queue).setName(c.name());
      case ControlCommand.EraseQueue _ -> words.getEraseQueueBuilder().setQueue(queue);
    }
  }

  static Command pause(PauseQueue words) {
    return new ControlCommand.PauseQueue(new QueueId(words.getQueue()), words.getMillis());
  }

  static Command keep(DeleteAndKeep words) {
    return new ControlCommand.DeleteAndKeep(new QueueId(words.getQueue()), words.getMessages());
  }

  static Command undelete(UndeleteQueue words) {
    return new ControlCommand.UndeleteQueue(new QueueId(words.getQueue()), words.getName());
  }

  static Command erase(EraseQueue words) {
    return new ControlCommand.EraseQueue(new QueueId(words.getQueue()));
  }
}
