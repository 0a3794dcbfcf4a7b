package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The web console overwrites no value, and discards no text, without a deliberate step. */
@Tag("console")
class UnsavedTextTest extends InBrowser {

  private static final String BUCKET = "default/buckets/page-drafts/keys";
  private static final String KEYS = BUCKET + "/";
  private static final String CONFLICT = "Your text is not saved, because the key now has";

  /** The second click of a double click, and a later one at the same place. */
  private static void assertClicksOnSaveKeep(String key, String value) {
    Browser.Place save = browser.placeOf("[name=Save]");
    browser.clickAt(save, 1);
    browser.awaitText(CONFLICT, value);
    browser.clickAt(save, 2);
    browser.clickAt(save, 1);
    Waiting.that("no save is in progress").until(() -> browser.count(".working") == 0);
    assertThat(browser.text()).contains(CONFLICT);
    assertThat(stored(key).body()).isEqualTo(value);
  }

  @Test
  void keepsTheOtherValueAfterRepeatedClicksOnSave() {
    store(KEYS + "twice", JSON, "100");
    edit(KEYS + "twice");
    browser.type("Value", "200");
    store(KEYS + "twice", JSON, "300");
    assertClicksOnSaveKeep(KEYS + "twice", "300");

    openData(BUCKET);
    browser.click("New key");
    browser.awaitText("Your text");
    browser.type("Name", "twice");
    browser.type("Value", "400");
    assertClicksOnSaveKeep(KEYS + "twice", "300");

    browser.click("Replace it with my text");
    browser.clickAt(browser.placeOf("[name=Yes]"), 2);
    assertThat(browser.text()).contains("Discard the value above?");
  }

  @Test
  void acceptsOneOfTwoSavesAtTheSameMoment() {
    browser.openSecondTab();
    for (int round = 0; round < 3; round++) {
      String key = KEYS + "race-" + round;
      store(key, JSON, "0");
      for (int i = 0; i < 2; i++) {
        browser.useTab(i + 1);
        browser.open(page(JVMS.node(i + 1)) + "#/types/" + key);
        browser.click("Edit");
        browser.awaitText("Your text");
        browser.type("Value", "10" + i);
        requests().holdPosts();
        browser.click("Save");
      }
      requests().releasePosts();
      List<String> saved = new ArrayList<>();
      for (int i = 0; i < 2; i++) {
        browser.useTab(i + 1);
        Waiting.that("the save has a result")
            .until(() -> browser.count(".view .editor") == 0 || browser.count(".fault") > 0);
        if (browser.count(".fault") == 0) saved.add("10" + i);
      }
      assertThat(saved).containsExactly(stored(key).body());
    }
  }

  @Test
  void asksBeforeItDiscardsText() {
    store(KEYS + "typed", JSON, "1");
    openData(BUCKET);
    browser.follow("typed");
    browser.click("Edit");
    browser.awaitText("Your text");
    String address = browser.address();
    browser.type("Value", "2");
    for (Runnable leaving :
        List.<Runnable>of(
            browser::back, () -> browser.follow("Cluster"), () -> browser.click("Cancel"))) {
      leaving.run();
      assertThat(browser.answer(false)).isEqualTo("Your text is not saved. Discard it?");
      Waiting.that("the address is that of the key").until(() -> browser.address().equals(address));
      assertThat(browser.element("textarea").getDomProperty("value")).isEqualTo("2");
    }
    assertThat(browser.asksOnReload()).isTrue();

    browser.click("Edit");
    browser.awaitText("Your text");
    assertThat(browser.asksOnReload()).isFalse();
    browser.click("Edit");
    browser.awaitText("Your text");
    browser.type("Value", "3");
    browser.follow("page-drafts");
    browser.answer(true);
    browser.awaitText("New key");
    assertThat(stored(KEYS + "typed").body()).isEqualTo("1");
  }

  @Test
  void showsSlowSaveAndStaysUntilItsResult() {
    store(KEYS + "slow", JSON, "1");
    edit(KEYS + "slow");
    String address = browser.address();
    browser.type("Value", "200");
    requests().holdPosts();
    browser.click("Save");
    browser.awaitText("Waiting for the node…");
    assertThat(browser.element("[name=Cancel]").isEnabled()).isFalse();
    assertThat(browser.element("textarea").getDomProperty("readOnly")).isEqualTo("true");
    browser.follow("page-drafts");
    Waiting.that("the address is that of the key").until(() -> browser.address().equals(address));

    requests().releasePosts();
    Waiting.that("the page shows the value").until(() -> browser.texts("pre").contains("200"));
    assertThat(stored(KEYS + "slow").body()).isEqualTo("200");
  }

  @Test
  void keepsTextWhenTheKeyExpiresDuringEdit() {
    String key = KEYS + "brief";
    store(key, JSON, "0");
    openData(key);
    browser.awaitText("Download");
    Waiting.that("the editor opens before the key expires")
        .until(() -> {
          store(key, JSON, "1", "X-Gramme-Expires-In", "2");
          browser.click("Edit");
          Waiting.that("Edit has a result").until(() -> browser.count(".working") == 0);
          return browser.count("textarea") > 0;
        });
    browser.type("Value", "200");
    Waiting.that("the key has expired").until(() -> stored(key).status() == 404);
    browser.click("Save");
    browser.awaitText("the key is now deleted or has expired");
    assertThat(browser.element("textarea").getDomProperty("value")).isEqualTo("200");
    assertThat(stored(key).status()).isEqualTo(404);

    browser.click("Create it again");
    browser.click("Yes");
    Waiting.that("the page shows the value").until(() -> browser.texts("pre").contains("200"));
    assertThat(browser.text()).doesNotContain("expires");
  }

  @Test
  void movesFocusIntoTheEditorAndBack() {
    store(KEYS + "focus", JSON, "1");
    openData(KEYS + "focus");
    browser.awaitText("Download");
    browser.element("[name=Edit]").sendKeys(Keys.ENTER);
    awaitSoon(() -> assertThat(browser.focused()).startsWith("TEXTAREA"));
    browser.element("[name=Cancel]").sendKeys(Keys.ENTER);
    awaitSoon(() -> assertThat(browser.focused()).startsWith("BUTTON Edit"));
  }
}
