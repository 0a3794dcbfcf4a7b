/** The JSON documents under {@code /admin} and {@code /internal}, each as a record. */
package io.gramme.documents;
