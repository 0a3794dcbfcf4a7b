package io.gramme.documents.overview;

/**
 * A setting of a member that differs from the ring, which reads it only at the join.
 *
 * @param name {@link #ZONE} or {@link #CAPACITY}: the name of the setting in {@code gramme.node},
 *     and of the command that changes the ring
 * @param value in the settings of the member
 * @param inRing the value that the ring uses; empty for no zone
 */
public record UnusedSetting(String name, String value, String inRing) {

  public static final String ZONE = "zone";
  public static final String CAPACITY = "capacity";
}
