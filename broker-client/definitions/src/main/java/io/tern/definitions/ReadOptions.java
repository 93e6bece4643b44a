package io.tern.definitions;

import java.util.Map;

/**
 * What the command line says about how to read a definitions file.
 *
 * @param environment of a goaws file
 * @param stackName of a CloudFormation template; empty if none was given
 * @param parameters of a CloudFormation template
 */
public record ReadOptions(String environment, String stackName, Map<String, String> parameters) {
  public static final String DEFAULT_ENVIRONMENT = "Local";

  static final ReadOptions DEFAULTS = new ReadOptions(DEFAULT_ENVIRONMENT, "", Map.of());
}
