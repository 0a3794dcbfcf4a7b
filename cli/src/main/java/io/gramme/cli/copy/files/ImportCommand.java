package io.gramme.cli.copy.files;

import static io.gramme.cli.copy.files.FileCommands.ADD_MISSING;
import static io.gramme.cli.copy.files.FileCommands.BUCKETS;
import static io.gramme.cli.copy.files.FileCommands.DRY_RUN;
import static io.gramme.cli.copy.files.FileCommands.FROM_RIAK;
import static io.gramme.cli.copy.files.FileCommands.OVERWRITE;
import static io.gramme.cli.copy.files.FileCommands.RATE;
import static io.gramme.cli.copy.files.FileCommands.RIAK_CA;
import static io.gramme.cli.copy.files.FileCommands.RIAK_PASSWORD;
import static io.gramme.cli.copy.files.FileCommands.RIAK_USER;
import static io.gramme.cli.copy.files.FileCommands.STATE;
import static io.gramme.cli.copy.files.FileCommands.TYPES;
import static io.gramme.cli.copy.files.FileCommands.VERIFY;

import io.gramme.cli.copy.importing.DryRun;
import io.gramme.cli.copy.importing.ExistingKeys;
import io.gramme.cli.copy.importing.Import;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.copy.input.InputLimits;
import io.gramme.cli.copy.riak.RiakOptions;
import io.gramme.cli.copy.riak.RiakSource;
import io.gramme.cli.session.Action.ParsedArguments;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Program;
import java.util.OptionalInt;

/** Selects the source of an import, and passes it to the engine. */
record ImportCommand(NodeSession session, ParsedArguments parsed) {

  NodeResponse run() {
    GivenOptions given = new GivenOptions(parsed);
    if (given.has(FROM_RIAK) != parsed.arguments().isEmpty())
      throw new IllegalArgumentException("import needs either FILE or --from-riak HOST:PORT");
    ImportOptions options =
        new ImportOptions(
            parsed.path(STATE).orElse(ImportOptions.DEFAULT_STATE),
            given.number(RATE, 1).map(OptionalInt::of).orElse(OptionalInt.empty()),
            given.has(VERIFY),
            parsed.has(Program.JSON),
            existingKeys(given));
    if (given.has(VERIFY)) given.reject(VERIFY.name(), DRY_RUN);
    if (given.has(FROM_RIAK)) {
      given.reject("Riak", DRY_RUN);
      FileFormats.OPTIONS.forEach(option -> given.reject("Riak", option));
      RiakOptions riak = riakOptions(given);
      return Import.run(
          session, options, folder -> RiakSource.open(riak, folder, session.console()));
    }
    given.reject("a file", RIAK_CA, RIAK_USER, RIAK_PASSWORD);
    try (FileSource source =
        new FileFormats(given, session.console())
            .open(parsed.first(), InputLimits.ofThisProcess())) {
      if (given.has(DRY_RUN)) return DryRun.run(session, source, source.form(), options.isJson());
      return Import.run(session, options, folder -> source);
    }
  }

  private static ExistingKeys existingKeys(GivenOptions given) {
    if (!given.has(ADD_MISSING))
      return given.has(OVERWRITE) ? ExistingKeys.OVERWRITE : ExistingKeys.PROTECT;
    if (given.has(OVERWRITE))
      throw new IllegalArgumentException("give either --add-missing or --overwrite");
    return ExistingKeys.KEEP;
  }

  private RiakOptions riakOptions(GivenOptions given) {
    return new RiakOptions(
        given.text(FROM_RIAK).orElseThrow(),
        parsed.values(TYPES),
        parsed.values(BUCKETS),
        parsed.path(RIAK_CA),
        given.text(RIAK_USER),
        parsed.path(RIAK_PASSWORD));
  }
}
