/** The commands for users, grants and certificates. */
package io.gramme.cli.security;
