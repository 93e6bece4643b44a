/**
 * The commands {@code tern cluster backup} and {@code tern cluster restore}, and where backups are
 * kept. The node's half of a backup is in {@code grpc}.
 */
@NullMarked
package io.tern.node.backup;

import org.jspecify.annotations.NullMarked;
