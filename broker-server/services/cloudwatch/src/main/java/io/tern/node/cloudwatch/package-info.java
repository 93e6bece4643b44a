/** The CloudWatch API: its wire protocols and operations. */
@NullMarked
package io.tern.node.cloudwatch;

import org.jspecify.annotations.NullMarked;
