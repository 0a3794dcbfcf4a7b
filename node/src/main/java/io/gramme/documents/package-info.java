/**
 * The JSON documents under {@code /admin} and {@code /internal}, each as a record. Node, HTTP and
 * command line share them, and {@link io.gramme.documents.Documents} converts them. The name of a
 * component is the name of a released field, so it never changes.
 */
package io.gramme.documents;
