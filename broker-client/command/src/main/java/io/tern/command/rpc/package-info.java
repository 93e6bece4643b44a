/** The options of every command that calls a cluster. */
@NullMarked
package io.tern.command.rpc;

import org.jspecify.annotations.NullMarked;
