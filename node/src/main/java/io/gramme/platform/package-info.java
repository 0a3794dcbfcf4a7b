/**
 * What all protocols need from their process: serializers, statistics, and the admission of
 * background work. Rule of the group: it uses only {@code core}.
 */
package io.gramme.platform;
