/** Lease tables through the Java SDK for DynamoDB. */
@NullMarked
package io.tern.conformance.dynamodb;

import org.jspecify.annotations.NullMarked;
