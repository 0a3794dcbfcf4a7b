/**
 * The report that each member gives of itself, and the overview that a node creates from them.
 *
 * <p>Main types: {@link io.gramme.documents.overview.MemberReport}, {@link
 * io.gramme.documents.overview.ClusterOverview}. Rule of the package: an earlier version omits
 * fields, so 0 and the empty text never mean a fault. Where they would, the part is optional.
 */
package io.gramme.documents.overview;
