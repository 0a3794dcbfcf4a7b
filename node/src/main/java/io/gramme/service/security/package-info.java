/** Changes of users, grants and the levels of protection. */
package io.gramme.service.security;
