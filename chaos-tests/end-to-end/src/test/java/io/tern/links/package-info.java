/** Links between two real clusters, and to ElasticMQ. Every remote is on loopback. */
@NullMarked
package io.tern.links;

import org.jspecify.annotations.NullMarked;
