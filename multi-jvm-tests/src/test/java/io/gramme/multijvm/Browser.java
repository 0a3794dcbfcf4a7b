package io.gramme.multijvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openqa.selenium.Alert;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Chromium without a window, with an empty profile. */
final class Browser implements AutoCloseable {

  private static final int WIDE = 1280;
  private static final int PHONE = 390;
  private static final int HEIGHT = 900;
  private static final Pattern REQUEST =
      Pattern.compile("\"Network.requestWillBeSent\".*?\"url\":\"(https?://[^/\"]*)");

  /** A function that names an element by its tag, text and address. */
  private static final String NAME =
      "const name = it => [it.tagName, it.innerText, it.name, it.href].join(' ');";

  private final ChromeDriver driver;
  private final Path profile;
  private final String firstTab;

  private Browser(ChromeDriver driver, Path profile) {
    this.driver = driver;
    this.profile = profile;
    this.firstTab = driver.getWindowHandle();
  }

  private static File program(String name) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(folder -> new File(folder, name))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(() -> new AssertionError("the program " + name + " is not installed"));
  }

  /** Starts the browser. */
  static Browser start() {
    try {
      Path profile = Files.createTempDirectory("gramme-browser");
      ChromeOptions options = new ChromeOptions();
      options.setBinary(program("chromium"));
      options.addArguments(
          "--headless=new",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--user-data-dir=" + profile);
      // Chromium rejects to run as root with its sandbox.
      if (System.getProperty("user.name").equals("root")) options.addArguments("--no-sandbox");
      options.setCapability(
          "goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL", LogType.PERFORMANCE, "ALL"));
      // With the path of the driver, the library downloads none.
      ChromeDriverService service =
          new ChromeDriverService.Builder()
              .usingDriverExecutable(program("chromedriver"))
              .usingAnyFreePort()
              .build();
      return new Browser(new ChromeDriver(service, options), profile);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens an address, after an empty page, so that the browser loads everything again. */
  void open(String address) {
    driver.get("about:blank");
    driver.get(address);
  }

  /** Returns to the previous address, as the button of the browser does. */
  void back() {
    driver.navigate().back();
  }

  /** The address that a user would share. */
  String address() {
    return driver.getCurrentUrl();
  }

  /** Leaves the page and drops its logs, so that another test can use this browser. */
  void reset() {
    for (String tab : driver.getWindowHandles())
      if (!tab.equals(firstTab)) driver.switchTo().window(tab).close();
    driver.switchTo().window(firstTab);
    driver.get("about:blank");
    resize(WIDE, HEIGHT);
    console();
    servers();
  }

  /** Sets the size of the page. A window cannot be as narrow as a phone. */
  void resize(int width, int height) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width <= PHONE));
  }

  /** Selects the dark or the light colors. */
  void useDarkColors(boolean isDark) {
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", isDark ? "dark" : "light"))));
  }

  /** The text that a reader sees. */
  String text() {
    return (String) driver.executeScript("return document.body.innerText");
  }

  /** The first element that a CSS selector matches. */
  WebElement element(String selector) {
    return driver.findElement(By.cssSelector(selector));
  }

  /** The number of elements that a CSS selector matches. */
  int count(String selector) {
    return driver.findElements(By.cssSelector(selector)).size();
  }

  /** The texts of all elements that a CSS selector matches. */
  List<String> texts(String selector) {
    List<?> found =
        (List<?>)
            driver.executeScript(
                "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)",
                selector);
    return found.stream().map(String::valueOf).toList();
  }

  /** Clicks the link with a text, as soon as the page has it. */
  void follow(String text) {
    By link = By.linkText(text);
    Waiting.that("the page links to " + text)
        .until(() -> count("[aria-busy=true]") == 0 && !driver.findElements(link).isEmpty());
    driver.findElement(link).click();
  }

  /** Clicks the first button with a name, as soon as the page has it. */
  void click(String name) {
    String button = "button[name='" + name + "']";
    Waiting.that("the page has the button " + name)
        .until(() -> count("[aria-busy=true]") == 0 && count(button) > 0);
    element(button).click();
  }

  /** Replaces the text of the field with a name. */
  void type(String field, CharSequence... keys) {
    WebElement input = driver.findElement(By.name(field));
    input.clear();
    input.sendKeys(keys);
  }

  /** Waits until the page shows all texts. */
  void awaitText(String... texts) {
    Waiting.that("the page shows " + String.join(", ", texts))
        .untilAsserted(() -> assertThat(text()).contains(texts));
  }

  /** Runs a script in the page, and returns its result. */
  Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** A point of the window, in pixels. */
  record Place(Object x, Object y) {}

  /** The middle of an element, which is scrolled into the window. */
  Place placeOf(String selector) {
    List<?> middle =
        (List<?>)
            run(
                """
                arguments[0].scrollIntoView({block: 'nearest'});
                const {x, y, width, height} = arguments[0].getBoundingClientRect();
                return [x + width / 2, y + height / 2];
                """,
                element(selector));
    return new Place(middle.get(0), middle.get(1));
  }

  /** Clicks whatever is at a place. The second click of a double click has the number 2. */
  void clickAt(Place place, int number) {
    for (String type : List.of("mousePressed", "mouseReleased"))
      driver.executeCdpCommand(
          "Input.dispatchMouseEvent",
          Map.of("type", type, "x", place.x, "y", place.y, "button", "left", "clickCount", number));
  }

  /** Answers a question of the page as soon as it appears, and returns its text. */
  String answer(boolean isYes) {
    Alert question = Waiting.that("the page asks").until(driver.switchTo()::alert, it -> true);
    String text = question.getText();
    if (isYes) question.accept();
    else question.dismiss();
    return text;
  }

  /** Reloads the page. The driver confirms the question by itself, so only its log has it. */
  boolean asksOnReload() {
    driver.manage().logs().get(LogType.PERFORMANCE);
    driver.navigate().refresh();
    return driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream()
        .map(LogEntry::getMessage)
        .anyMatch(it -> it.contains("javascriptDialogOpening") && it.contains("beforeunload"));
  }

  /** Opens a second tab from the first, so that it can send messages to that one. */
  void openSecondTab() {
    run("window.open('about:blank')");
  }

  /** Selects the first tab, which has the number 1, or the second. */
  void useTab(int number) {
    driver.getWindowHandles().stream()
        .filter(tab -> tab.equals(firstTab) == (number == 1))
        .forEach(driver.switchTo()::window);
  }

  /** Presses a key in the element that has the focus. */
  void press(Keys key) {
    new Actions(driver).sendKeys(key).perform();
  }

  /** The visible elements that react to the keyboard. */
  Set<String> controls() {
    List<?> found =
        (List<?>)
            driver.executeScript(
                NAME
                    + "return [...document.querySelectorAll('a[href],button,input,summary,pre')]"
                    + ".filter(element => element.checkVisibility()).map(name)");
    return found.stream().map(String::valueOf).collect(Collectors.toSet());
  }

  /** The element that has the focus. */
  String focused() {
    return String.valueOf(driver.executeScript(NAME + "return name(document.activeElement)"));
  }

  /** Whether the element that has the focus differs from others. */
  boolean isFocusVisible() {
    return (Boolean)
        driver.executeScript(
            "return document.activeElement === document.body"
                + " || getComputedStyle(document.activeElement).outlineStyle !== 'none'");
  }

  /** The number of overviews that the page has requested. */
  long refreshes() {
    return (Long)
        driver.executeScript(
            "return performance.getEntriesByType('resource')"
                + ".filter(entry => entry.name.endsWith('/admin/overview')).length");
  }

  /** The width of the content beyond the window, in pixels. */
  long excessWidth() {
    return (Long)
        driver.executeScript(
            "return document.documentElement.scrollWidth - document.documentElement.clientWidth");
  }

  /** The servers to which the browser has sent requests since the last call. */
  Set<String> servers() {
    Set<String> servers = new TreeSet<>();
    for (LogEntry entry : driver.manage().logs().get(LogType.PERFORMANCE))
      REQUEST.matcher(entry.getMessage()).results().forEach(found -> servers.add(found.group(1)));
    return servers;
  }

  /** The lines of the console since the last call. They include violations of a policy. */
  List<String> console() {
    List<String> lines = new ArrayList<>();
    driver.manage().logs().get(LogType.BROWSER).forEach(entry -> lines.add(entry.getMessage()));
    return lines;
  }

  /** Writes pictures of the whole page: on a wide screen and a phone, in light and dark colors. */
  void savePictures(String name) {
    for (int width : List.of(WIDE, PHONE)) {
      for (boolean isDark : List.of(false, true)) {
        useDarkColors(isDark);
        resize(width, HEIGHT);
        long height = (Long) driver.executeScript("return document.documentElement.scrollHeight");
        resize(width, (int) height);
        savePicture(name + "-" + width + (isDark ? "-dark" : ""));
      }
    }
    useDarkColors(false);
    resize(WIDE, HEIGHT);
  }

  private void savePicture(String name) {
    try {
      Path folder = Files.createDirectories(Path.of("target", "pictures"));
      Files.write(folder.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    driver.quit();
    new DataDirectory(profile).wipe();
  }
}
