/** What every declared resource type must do. */
@NullMarked
package io.tern.contract;

import org.jspecify.annotations.NullMarked;
