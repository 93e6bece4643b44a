package io.tern.node.lambda;

import io.tern.protocols.WireRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operation of Lambda's REST API that a request calls, for {@link LambdaProtocol}. It knows all
 * of them, so that those which Tern lacks are refused by name.
 *
 * @param label the part of the path that names a resource, still percent-encoded; or empty
 */
record LambdaRoute(String operation, String label) {
  /** A path without its date, then methods and their operations. */
  private static final String TABLE =
      """
      account-settings GET GetAccountSettings
      capacity-providers POST CreateCapacityProvider GET ListCapacityProviders
      capacity-providers/* DELETE DeleteCapacityProvider GET GetCapacityProvider
      capacity-providers/* PUT UpdateCapacityProvider
      capacity-providers/*/function-versions GET ListFunctionVersionsByCapacityProvider
      code-signing-configs POST CreateCodeSigningConfig GET ListCodeSigningConfigs
      code-signing-configs/* DELETE DeleteCodeSigningConfig GET GetCodeSigningConfig
      code-signing-configs/* PUT UpdateCodeSigningConfig
      code-signing-configs/*/functions GET ListFunctionsByCodeSigningConfig
      durable-execution-callbacks/*/fail POST SendDurableExecutionCallbackFailure
      durable-execution-callbacks/*/heartbeat POST SendDurableExecutionCallbackHeartbeat
      durable-execution-callbacks/*/succeed POST SendDurableExecutionCallbackSuccess
      durable-executions/* GET GetDurableExecution
      durable-executions/*/checkpoint POST CheckpointDurableExecution
      durable-executions/*/history GET GetDurableExecutionHistory
      durable-executions/*/state GET GetDurableExecutionState
      durable-executions/*/stop POST StopDurableExecution
      event-source-mappings POST CreateEventSourceMapping GET ListEventSourceMappings
      event-source-mappings/* DELETE DeleteEventSourceMapping GET GetEventSourceMapping
      event-source-mappings/* PUT UpdateEventSourceMapping
      functions POST CreateFunction GET ListFunctions
      functions/* DELETE DeleteFunction GET GetFunction
      functions/*/aliases POST CreateAlias GET ListAliases
      functions/*/aliases/* DELETE DeleteAlias GET GetAlias PUT UpdateAlias
      functions/*/code PUT UpdateFunctionCode
      functions/*/code-signing-config DELETE DeleteFunctionCodeSigningConfig
      functions/*/code-signing-config GET GetFunctionCodeSigningConfig
      functions/*/code-signing-config PUT PutFunctionCodeSigningConfig
      functions/*/concurrency DELETE DeleteFunctionConcurrency GET GetFunctionConcurrency
      functions/*/concurrency PUT PutFunctionConcurrency
      functions/*/configuration GET GetFunctionConfiguration PUT UpdateFunctionConfiguration
      functions/*/durable-executions GET ListDurableExecutionsByFunction
      functions/*/event-invoke-config DELETE DeleteFunctionEventInvokeConfig
      functions/*/event-invoke-config GET GetFunctionEventInvokeConfig
      functions/*/event-invoke-config PUT PutFunctionEventInvokeConfig
      functions/*/event-invoke-config POST UpdateFunctionEventInvokeConfig
      functions/*/event-invoke-config/list GET ListFunctionEventInvokeConfigs
      functions/*/function-scaling-config GET GetFunctionScalingConfig
      functions/*/function-scaling-config PUT PutFunctionScalingConfig
      functions/*/invocations POST Invoke
      functions/*/invoke-async POST InvokeAsync
      functions/*/policy POST AddPermission GET GetPolicy
      functions/*/policy/* DELETE RemovePermission
      functions/*/provisioned-concurrency DELETE DeleteProvisionedConcurrencyConfig
      functions/*/provisioned-concurrency GET GetProvisionedConcurrencyConfig
      functions/*/provisioned-concurrency PUT PutProvisionedConcurrencyConfig
      functions/*/provisioned-concurrency?List GET ListProvisionedConcurrencyConfigs
      functions/*/recursion-config GET GetFunctionRecursionConfig PUT PutFunctionRecursionConfig
      functions/*/response-streaming-invocations POST InvokeWithResponseStream
      functions/*/runtime-management-config GET GetRuntimeManagementConfig
      functions/*/runtime-management-config PUT PutRuntimeManagementConfig
      functions/*/url POST CreateFunctionUrlConfig DELETE DeleteFunctionUrlConfig
      functions/*/url GET GetFunctionUrlConfig PUT UpdateFunctionUrlConfig
      functions/*/urls GET ListFunctionUrlConfigs
      functions/*/versions GET ListVersionsByFunction POST PublishVersion
      layers GET ListLayers
      layers/*/versions GET ListLayerVersions POST PublishLayerVersion
      layers/*/versions/* DELETE DeleteLayerVersion GET GetLayerVersion
      layers/*/versions/*/policy POST AddLayerVersionPermission GET GetLayerVersionPolicy
      layers/*/versions/*/policy/* DELETE RemoveLayerVersionPermission
      layers?find GET GetLayerVersionByArn
      resource-policy/* DELETE DeleteResourcePolicy GET GetResourcePolicy PUT PutResourcePolicy
      tags/* GET ListTags POST TagResource DELETE UntagResource
      """;

  private static final Map<String, String> OPERATIONS = operations();

  private static Map<String, String> operations() {
    Map<String, String> operations = new HashMap<>();
    for (String line : TABLE.lines().toList()) {
      String[] words = line.split(" ", -1);
      for (int i = 1; i < words.length; i += 2) {
        operations.put(words[i] + " " + words[0], words[i + 1]);
      }
    }
    return Map.copyOf(operations);
  }

  /** After the date, the parts of a path alternate between a collection and a name in it. */
  static Optional<LambdaRoute> of(WireRequest request) {
    List<String> parts = List.of(request.path().split("/", 0));
    if (parts.size() < 3) {
      return Optional.empty();
    }
    StringBuilder route = new StringBuilder(request.method() + " " + parts.get(2));
    for (int i = 3; i < parts.size(); i++) {
      boolean isName = i % 2 == 1 && !(i > 3 && parts.get(i).equals("list"));
      route.append('/').append(isName ? "*" : parts.get(i));
    }
    String firstParameter = request.rawQuery().split("=", 2)[0];
    return Optional.ofNullable(OPERATIONS.get(route + "?" + firstParameter))
        .or(() -> Optional.ofNullable(OPERATIONS.get(route.toString())))
        .map(operation -> new LambdaRoute(operation, parts.size() > 3 ? parts.get(3) : ""));
  }
}
