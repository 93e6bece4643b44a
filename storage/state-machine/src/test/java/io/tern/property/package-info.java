/**
 * Property-based tests on JUnit: seeded random input, shrinking and replay. See
 * docs/design/testing.md.
 */
@NullMarked
package io.tern.property;

import org.jspecify.annotations.NullMarked;
