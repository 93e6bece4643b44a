/** Tests of the package of the same name. */
@NullMarked
package io.tern.node.sqs;

import org.jspecify.annotations.NullMarked;
