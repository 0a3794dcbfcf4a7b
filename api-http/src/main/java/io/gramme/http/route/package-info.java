/**
 * Routes: the port, the permission and the resource of each request.
 *
 * <p>Main types: {@link io.gramme.http.route.RouteTable}, {@link io.gramme.http.route.Router}.
 * Rule: only {@link io.gramme.http.exchange.Route} interprets a path, and every path has a
 * response.
 */
package io.gramme.http.route;
