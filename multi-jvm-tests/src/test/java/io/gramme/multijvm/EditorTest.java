package io.gramme.multijvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A save in the web console changes only what the user has changed. */
@Tag("console")
class EditorTest extends InBrowser {

  private static final String KEYS = "default/buckets/page-saves/keys/";
  private static final String SIBLINGS = "siblings/buckets/page-merges/keys/";

  /** Replaces all occurrences in the field, as a paste does. */
  private static void replaceInText(String old, String text) {
    browser.run(
        """
        const field = document.querySelector('textarea');
        field.value = field.value.replaceAll(arguments[0], arguments[1]);
        field.dispatchEvent(new Event('input'));
        """,
        old,
        text);
  }

  private static void save() {
    browser.click("Save");
    Waiting.that("the page shows the saved value")
        .until(() -> browser.count("textarea, [aria-busy=true]") == 0);
  }

  /** Stores a text, replaces parts of it in the console, and expects only these differences. */
  private static void assertKeepsTheRest(String key, String type, String text) {
    store(KEYS + key, type, text);
    edit(KEYS + key);
    replaceInText("OLD", "NEW");
    save();
    assertThat(stored(KEYS + key).body()).isEqualTo(text.replace("OLD", "NEW"));
  }

  @Test
  void keepsLayoutOfJson() {
    assertKeepsTheRest("compact", JSON, json("{'a':'OLD','b':[1.10,{}],'c':'x y'}\n"));
    assertKeepsTheRest("own", JSON, json(" {\r\n\t'a' : 'OLD',\r\n\t'b': [1, 2, { }]\r\n}\n\n"));
    assertKeepsTheRest("large", JSON, json("[\n" + "    'tea',\n".repeat(8000) + "    'OLD'\n]"));
    assertKeepsTheRest("marked", JSON, json("\ufeff{'a':'OLD'}"));
  }

  @Test
  void keepsTheEndOfEachLine() {
    assertKeepsTheRest("ends", "text/plain", "OLD\r\nb\nc\r\nb\rOLD\nd\r\n");
    edit(KEYS + "ends");
    replaceInText("NEW\n", "x\ny\n");
    save();
    assertThat(stored(KEYS + "ends").body()).matches("x\r\ny\r?\nb\nc\r\nb\rx\r?\ny\r?\nd\r\n");
  }

  @Test
  void writesTextInItsCharset() {
    storeBytes(KEYS + "latin", "text/plain; charset=ISO-8859-1", "Köln cafe".getBytes(ISO_8859_1));
    edit(KEYS + "latin");
    replaceInText("cafe", "caf€");
    browser.click("Save");
    browser.awaitText("The charset iso-8859-1 has no “€”.");
    replaceInText("€", "é");
    save();
    assertThat(browser.texts("pre")).containsExactly("Köln café");
    browser.awaitText(", 9 B,");
  }

  @Test
  void offersNoEditThatItCannotSave() throws IOException {
    store(KEYS + "other", "text/plain; charset=shift_jis", "tea");
    openData(KEYS + "other");
    browser.awaitText("The console cannot write the charset shift_jis.");
    assertThat(browser.count("[name=Edit]")).isZero();

    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write("milk".getBytes(UTF_8));
    }
    storeBytes(KEYS + "packed", "text/plain", packed.toByteArray(), "Content-Encoding", "gzip");
    openData(KEYS + "packed");
    browser.awaitText("milk", "cannot edit a value with the encoding gzip.");
    assertThat(browser.count("[name=Edit]")).isZero();
  }

  @Test
  void mergesEntriesMetadataAndLifetimesOfSiblings() {
    String key = SIBLINGS + "cart";
    String index = "X-Riak-Index-item_bin";
    String by = "X-Riak-Meta-By";
    store(key, JSON, "[1]", index, "milk", by, MARKUP + "ann", "X-Gramme-Expires-In", "900");
    store(key, JSON, "[2]", index, "bread", by, MARKUP + "bob", "X-Riak-Meta-Shop", "Oslo");
    openData(key);
    browser.awaitText("This key has 2 siblings");
    int expiring = browser.texts("figure").get(0).contains("expires") ? 1 : 2;
    browser.element("figure:nth-child(" + expiring + ") [name=Edit]").click();
    browser.awaitText("does not expire", "drops the metadata", MARKUP + "bob”");
    assertThat(browser.count("img[src=x]")).isZero();
    assertFitsOnPhone();
    browser.savePictures("merge");
    browser.type("Value", "[1,2]");
    save();

    NodeResponse merged = stored(key);
    assertThat(merged.body()).isEqualTo("[1,2]");
    assertThat(merged.header(index)).contains("milk", "bread");
    assertThat(merged.header(by)).isEqualTo(MARKUP + "ann");
    assertThat(merged.header("X-Riak-Meta-Shop")).isEqualTo("Oslo");
    assertThat(browser.text()).doesNotContain("expires");
  }

  @Test
  void keepsEachByteOfTheChosenSibling() {
    String text = json("{ 'a': 1 }\n");
    store(SIBLINGS + "kept", JSON, text);
    store(SIBLINGS + "kept", JSON, text);
    openData(SIBLINGS + "kept");
    browser.click("Keep this one");
    browser.click("Yes");
    Waiting.that("one sibling is left").until(() -> browser.count("figure") == 1);
    assertThat(stored(SIBLINGS + "kept").body()).isEqualTo(text);
  }

  @Test
  void editsTheCurrentValueButMergesNoSiblingThatItHasNotShown() {
    JVMS.node(1).client().post("/types/page-locks", json("{'props':{'gramme_consistent':true}}"));
    for (String key : new String[] {KEYS + "newer", "page-locks/buckets/b/keys/newer"}) {
      // A response of this size is compressed.
      store(key + "?w=2", "text/plain", "first ".repeat(300));
      edit(key);
      assertThat(browser.text()).doesNotContain("Another client");
      browser.click("Cancel");
      store(key + "?w=2", "text/plain", "second OLD", "X-Riak-Vclock", stored(key).context());
      browser.click("Edit");
      browser.awaitText("You edit its new value.");
      replaceInText("OLD", "NEW");
      save();
      assertThat(stored(key).body()).isEqualTo("second NEW");
    }

    store(SIBLINGS + "unseen", JSON, "1");
    openData(SIBLINGS + "unseen");
    browser.awaitText("Download");
    store(SIBLINGS + "unseen", JSON, "2");
    browser.click("Edit");
    browser.awaitText("Another client has changed this key. Reload");
  }
}
