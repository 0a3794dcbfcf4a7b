package io.gramme.service.overview.findings;

/** The advice of a problem, and the shell command that follows it. */
record Repair(String advice, String command) {}
