package io.tern.conformance;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Runs a test class once against one node and once against three, or with each landing against one
 * of the two: see {@link Deployments}. Its constructor takes which. Cases run beside each other:
 * each has its own queues.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ParameterizedClass(name = "{0}", autoCloseArguments = false)
@ArgumentsSource(Deployments.class)
@Execution(ExecutionMode.CONCURRENT)
public @interface OnEachDeployment {
  /**
   * One of them where the other could not differ: one node for what a node decides before it asks
   * another, three for what is told by one node and passed on by the next.
   */
  int[] nodes() default {1, 3};
}
