/**
 * What coordinators and replicas say to each other. The rules are in the packages below: {@code
 * admission} lets an operation in, {@code coordination} carries it out, {@code quorum} says which
 * replicas are enough, {@code handler} is how a database serves it, {@code reads} is what a
 * database answers, and {@code comparison} finds replicas that differ. Nothing here knows how a
 * message travels or what time it is.
 */
@NullMarked
package network.wcn.domain.replication;

import org.jspecify.annotations.NullMarked;
