/** Kinesis Data Streams as the AWS SDK for Java and other clients see it. */
@NullMarked
package io.tern.conformance.kinesis;

import org.jspecify.annotations.NullMarked;
