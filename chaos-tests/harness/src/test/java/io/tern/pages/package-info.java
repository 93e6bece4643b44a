/** Tests of the documentation: what it prints works, and it is a manual of the present. */
@NullMarked
package io.tern.pages;

import org.jspecify.annotations.NullMarked;
