package io.gramme.http.route;

import io.gramme.api.limits.Limits;
import io.gramme.http.datatype.CounterResource;
import io.gramme.http.datatype.DataTypeResource;
import io.gramme.http.object.ObjectResource;
import io.gramme.http.object.PatchResource;
import io.gramme.service.data.KeyValue;

/** The resources of single keys, on one store. Thread-safe. */
public record KeyResources(
    ObjectResource objects, DataTypeResource dataTypes, CounterResource counters) {

  static KeyResources of(KeyValue store, Limits limits) {
    return new KeyResources(
        new ObjectResource(store, limits),
        new DataTypeResource(store, limits),
        new CounterResource(store, limits));
  }

  /** The same resources on another store. */
  KeyResources on(KeyValue store) {
    return of(store, limits());
  }

  PatchResource patches() {
    return new PatchResource(store(), limits());
  }

  KeyValue store() {
    return counters.store();
  }

  Limits limits() {
    return counters.limits();
  }
}
