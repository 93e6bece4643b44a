/** The Helm chart on a real Kubernetes, as operators and clients use it. */
@NullMarked
package io.tern.chaos.kubernetes;

import org.jspecify.annotations.NullMarked;
