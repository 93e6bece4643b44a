package io.tern.state.placement;

/**
 * What {@link QueuePlanner} knows of a partition that has a leader.
 *
 * @param peak the highest load of the calm period
 * @param isSaturated whether it has been saturated without a break for a while
 * @param isSettled whether it has been watched for a whole calm period
 * @param isCrowded whether one of its nodes is short of disk or memory
 * @param hasIdleCores whether its leader's node could do more work
 */
public record PartitionUse(
    ApplyLoad now,
    ApplyLoad peak,
    boolean isSaturated,
    boolean isSettled,
    boolean isCrowded,
    boolean hasIdleCores) {}
