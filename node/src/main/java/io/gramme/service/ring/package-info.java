/** The creation of a ring, changes of its members, and the control of transfers. */
package io.gramme.service.ring;
