/** Maps of any size, stored as rows behind a bounded cache. */
@NullMarked
package io.tern.state.index;

import org.jspecify.annotations.NullMarked;
