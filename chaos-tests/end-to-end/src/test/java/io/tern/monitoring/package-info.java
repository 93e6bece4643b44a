/** What operators see of a cluster: a real Prometheus asks it, for dashboards and for alerts. */
@NullMarked
package io.tern.monitoring;

import org.jspecify.annotations.NullMarked;
