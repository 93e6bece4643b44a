package io.tern.state.service;

import io.tern.state.Bytes;
import io.tern.state.Change;
import io.tern.state.FeatureLevel;

/**
 * A service as its partition sees it: a machine whose commands, replies and image are bytes.
 *
 * @param level the level from which its commands are decided
 */
public record HostedService(
    int number,
    FeatureLevel level,
    ServiceMachine<Bytes, Change.ServiceChange, Bytes, Bytes> machine) {}
