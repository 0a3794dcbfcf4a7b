package io.gramme.http.route;

import io.gramme.api.access.Requirement;
import io.gramme.http.exchange.DeferredResponse;
import io.gramme.http.exchange.Request;
import io.gramme.http.exchange.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row of the {@link RouteTable}: one path with its port and its methods.
 *
 * @param isForClients whether the port for clients serves the path, too
 * @param methods in the order of the {@code Allow} header
 * @param obstacle the response to all methods while the node cannot serve the path
 */
record Row(
    String path,
    boolean isForClients,
    List<Method> methods,
    Set<Trait> traits,
    KnownParameters parameters,
    Function<Resources, Optional<Response>> obstacle) {

  /** Selects the function of a resource that responds to a request. */
  interface Handler {
    Function<Request, DeferredResponse> in(Resources resources);
  }

  /** A method of a path. */
  record Method(String name, Requirement needs, Handler handler) {

    boolean isChange() {
      return !name.equals("GET") && !name.equals("HEAD");
    }
  }

  /** A path of both ports. */
  static Row forClients(String path) {
    return new Row(
        path, true, List.of(), Set.of(), KnownParameters.NONE, resources -> Optional.empty());
  }

  /** A path that only the operator port serves, if the node has one. */
  static Row forOperators(String path) {
    return new Row(
        path, false, List.of(), Set.of(), KnownParameters.NONE, resources -> Optional.empty());
  }

  /** Adds GET and HEAD. */
  Row get(Requirement needs, Handler handler) {
    return with(new Method("GET", needs, handler)).with(new Method("HEAD", needs, handler));
  }

  Row post(Requirement needs, Handler handler) {
    return with(new Method("POST", needs, handler));
  }

  Row put(Requirement needs, Handler handler) {
    return with(new Method("PUT", needs, handler));
  }

  Row delete(Requirement needs, Handler handler) {
    return with(new Method("DELETE", needs, handler));
  }

  private Row with(Method method) {
    List<Method> more = Stream.concat(methods.stream(), Stream.of(method)).toList();
    return new Row(path, isForClients, more, traits, parameters, obstacle);
  }

  /** Sets the traits. */
  Row as(Trait... all) {
    return new Row(path, isForClients, methods, Set.of(all), parameters, obstacle);
  }

  /** Sets the obstacle. */
  Row unless(Function<Resources, Optional<Response>> other) {
    return new Row(path, isForClients, methods, traits, parameters, other);
  }

  /** Adds parameters, which spaces separate. */
  Row taking(String names) {
    return new Row(path, isForClients, methods, traits, parameters.and(names), obstacle);
  }

  /** Whether the node refuses the parts of a request that would have no effect. */
  boolean checksParts(Request request) {
    return method(request).isPresent()
        && !path.startsWith("/internal/")
        && !traits.contains(Trait.FOLDER);
  }

  /** The method of a request; empty if the path does not have it. */
  Optional<Method> method(Request request) {
    return methods.stream().filter(it -> it.name().equals(request.method())).findFirst();
  }

  /** The method of a request, or else one that is also a change, or also none. */
  Optional<Method> methodLike(Request request) {
    return method(request)
        .or(() -> methods.stream().filter(it -> it.isChange() == request.isChange()).findFirst());
  }

  /** The response of the request's method, or the list of the path's methods. */
  DeferredResponse deferred(Request request, Resources resources) {
    return method(request)
        .map(it -> it.handler().in(resources).apply(request))
        .orElseGet(() -> DeferredResponse.now(Response.notAllowed(request, allowed())));
  }

  private String allowed() {
    return methods.stream().map(Method::name).collect(Collectors.joining(", "));
  }
}
