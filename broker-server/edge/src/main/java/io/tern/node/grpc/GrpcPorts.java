package io.tern.node.grpc;

import io.tern.node.api.AuditLog;
import io.tern.node.api.RequestAuthorizer;
import io.tern.node.config.WallClock;
import io.tern.node.edge.BodyBudget;
import io.tern.node.edge.EventStreams;
import io.tern.node.metrics.RequestMetrics;
import java.util.concurrent.ScheduledExecutorService;

/** What every call of the gRPC API needs. Made by {@link GrpcEndpoint}. */
record GrpcPorts(
    GrpcLoops loops,
    GrpcCallers callers,
    RequestAuthorizer authorizer,
    AuditLog.Arns auditedArns,
    OpenStreams streams,
    BodyBudget budget,
    EventStreams events,
    RequestMetrics metrics,
    ScheduledExecutorService timer,
    WallClock clock) {}
