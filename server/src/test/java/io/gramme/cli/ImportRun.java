package io.gramme.cli;

import io.gramme.cli.copy.importing.Import;
import io.gramme.cli.copy.importing.ImportOptions;
import io.gramme.cli.copy.importing.Source;
import io.gramme.cli.session.NodeClient;
import io.gramme.cli.session.NodeResponse;
import io.gramme.cli.session.NodeSession;
import io.gramme.cli.terminal.Console;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.OptionalInt;
import java.util.function.Function;

/** One run of the engine of {@code import} in this process. */
record ImportRun(int exit, String out, String err) {

  static ImportRun of(
      LocalRing ring, Path state, boolean isVerifying, Function<Path, Source> source) {
    return of(
        LocalRing.CLIENT,
        ring,
        new ImportOptions(state, OptionalInt.empty(), isVerifying, false),
        source);
  }

  static ImportRun of(
      NodeClient client, LocalRing ring, ImportOptions options, Function<Path, Source> source) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Console console =
        new Console(
            new PrintWriter(out, true),
            new PrintWriter(err, true),
            OutputStream.nullOutputStream(),
            InputStream.nullInputStream(),
            Console.Screen.NONE);
    NodeResponse result =
        Import.run(new NodeSession(client, ring.address(), console), options, source);
    return new ImportRun(result.exit().code(), out.toString().strip(), err.toString());
  }
}
