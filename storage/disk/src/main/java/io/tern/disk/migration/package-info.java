/**
 * Reads what only the checkpoints of earlier releases hold: the index as lists in the image, and
 * deduplication IDs in a table of their own. A machine converts these lists into rows of the index
 * while it opens, in the disposable live database. The checkpoint itself stays as it is, so a
 * conversion that is interrupted simply begins again.
 */
@NullMarked
package io.tern.disk.migration;

import org.jspecify.annotations.NullMarked;
