/**
 * The report that each member gives of itself, and the overview that a node creates from them.
 *
 * <p>Main types: {@link io.gramme.documents.overview.MemberReport}, {@link
 * io.gramme.documents.overview.ClusterOverview}. Rule of the package: version 0.6.0 omits the newer
 * fields, and a member that does not respond has none, so 0 and the empty text never mean a fault.
 * Where they would, the part is optional.
 */
package io.gramme.documents.overview;
