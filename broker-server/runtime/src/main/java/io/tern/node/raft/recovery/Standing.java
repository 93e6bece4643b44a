package io.tern.node.raft.recovery;

import io.tern.state.Bytes;

/**
 * What another node answers to one whose replica is damaged.
 *
 * @param leads it leads, committed an entry after the question, and made a checkpoint that holds it
 * @param term the newest that it knows of
 * @param index of the checkpoint, when it leads
 * @param members of the partition, as its replica keeps them; empty when it does not know them
 */
public record Standing(boolean leads, long term, long index, Bytes members) {}
