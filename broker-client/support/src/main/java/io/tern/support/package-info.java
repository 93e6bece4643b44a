/** What the command and the server share: text files, access keys, and failures in words. */
@NullMarked
package io.tern.support;

import org.jspecify.annotations.NullMarked;
