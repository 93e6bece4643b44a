package io.tern.node.service;

/** What the resources of one type do without a request, such as delivering records. */
public interface BackgroundWork<D> {}
