package io.tern.node.queues;

import io.tern.node.secrets.Keyring;

/**
 * What a {@link QueueLeaderTask} needs beside its term; the same for all partitions.
 *
 * @param keyring opens what is read, and seals what is stored again
 */
record QueuePorts(
    QueueRoutes routes,
    NotificationRendering rendering,
    Keyring keyring,
    QueueTraffic traffic,
    BrowseLane browses,
    Recorder recorder) {}
