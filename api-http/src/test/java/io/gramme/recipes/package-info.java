/** The programs of docs/use/sessions.md, and their test on a ring whose nodes die. */
package io.gramme.recipes;
