/** Lambda's event source mappings, through the AWS SDK. */
@NullMarked
package io.tern.conformance.lambda;

import org.jspecify.annotations.NullMarked;
