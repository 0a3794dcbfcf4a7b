package io.gramme.http;

/** The response of a fixed service: the request that it has received. */
public record Echo(String request) {}
