/** The overview of the whole ring, from the reports of its members. */
package io.gramme.service.overview;
